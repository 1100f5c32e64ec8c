/** A temporary libp2p node for a device that has no team yet. It does not listen, and lasts for one session. */
import { noise } from '@libp2p/noise';
import { tcp } from '@libp2p/tcp';
import { yamux } from '@libp2p/yamux';
import { createLibp2p } from 'libp2p';
import type { Identity } from '../keys/identity.ts';
import { addressService } from '../libp2p-node.ts';
import { silentLogger } from '../log.ts';

export async function createGuestNode({ privateKey }: Identity) {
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
