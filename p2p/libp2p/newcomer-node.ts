/** The libp2p node of a device that is in no team yet: it listens nowhere, and lives for one conversation. */
import { noise } from '@libp2p/noise';
import { tcp } from '@libp2p/tcp';
import { yamux } from '@libp2p/yamux';
import { createLibp2p } from 'libp2p';
import type { Identity } from './identity.ts';
import { addressService } from './libp2p-node.ts';
import { silentLogger } from './log.ts';

export async function newcomerNode({ privateKey }: Identity) {
  return createLibp2p({
    privateKey,
    addresses: { listen: [] },
    transports: [tcp()],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
    connectionMonitor: { enabled: false },
    logger: silentLogger(),
    services: { addresses: addressService },
  });
}
