/** Lets devices without a team find this member by mDNS and request pairing, for a limited time. */
import type { MemberId } from '../../types.ts';
import type { RingleafNode } from '../libp2p-node.ts';
import type { PeerLinks } from '../connections/links.ts';
import type { NetLog } from '../log.ts';
import { advertisePairing } from '../discovery/pairing-discovery.ts';
import type { Offer } from '../discovery/pairing-discovery.ts';
import { PAIRING_PROTOCOL, servePairing } from './pairing.ts';
import type { PairingApprover } from './pairing.ts';

export interface PairingParts {
  readonly node: RingleafNode;
  readonly links: PeerLinks;
  readonly self: MemberId;
  /** Whether to advertise by mDNS. */
  readonly mdns: boolean;
  readonly log: NetLog;
}

/**
 * Registers the pairing protocol. Outside this period, peers see it as unsupported.
 * @returns A function that stops pairing.
 */
export async function acceptPairing(
  { node, links, self, mdns, log }: PairingParts,
  offer: Offer,
  approver: PairingApprover,
): Promise<() => Promise<void>> {
  const side = { self, approver, log, hold: links.extendDeadline.bind(links) };
  await node.handle(PAIRING_PROTOCOL, (stream, connection) => servePairing(stream, connection, side), {
    maxInboundStreams: 1,
  });
  const announcement = mdns ? advertisePairing(offer, () => node.getMultiaddrs().map(String), log) : undefined;
  return async () => {
    announcement?.stop();
    await node.unhandle(PAIRING_PROTOCOL);
  };
}
