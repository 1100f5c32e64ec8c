/**
 * A man in the middle, run in its own network namespace. It advertises itself with the names of the first neighbour it
 * finds, and relays pairing requests to that neighbour under the requester's name.
 */
import { randomBytes } from 'node:crypto';
import { PairingDiscovery } from '../../../p2p/libp2p/discovery/pairing-discovery.ts';
import { startHost } from '../../../p2p/libp2p/host.ts';
import { newIdentity } from '../../../p2p/libp2p/keys/identity.ts';
import { requestPairing } from '../../../p2p/libp2p/joining/pairing.ts';
import { PATIENCE_MS } from '../../patience.ts';
import { until } from '../harness/member-harness.ts';

const quiet = { debug: () => undefined, info: () => undefined, warn: () => undefined };

const identity = await newIdentity();
const search = new PairingDiscovery(quiet);
await until('a neighbour is found', async () => search.all.length > 0);
const [neighbour] = search.all;
search.stop();
if (neighbour === undefined) throw new Error('the discovered neighbour has disappeared');
const host = await startHost({
  identity,
  log: quiet,
  team: { id: 'another', nonce: randomBytes(16) },
  listen: ['/ip4/0.0.0.0/tcp/0'],
  peers: [],
  mdns: true,
  dht: false,
  gate: {
    credentials: () => new Uint8Array(),
    admit: () => false,
    isMember: () => false,
    verdict: () => new Uint8Array(),
    refused: () => undefined,
  },
  join: { redeem: async () => undefined },
  bootNonce: 'impostor',
});
await host.acceptPairing(neighbour, {
  begin: () => undefined,
  end: () => undefined,
  decide: async (asker, signal) => {
    const end = await requestPairing({ identity, neighbour, asker, signal, log: quiet, onCompare: () => undefined });
    return end.kind === 'invited' ? end.invite : undefined;
  },
});
process.stdout.write(`${identity.peerId}\n`);
// Exit eventually, even if the test crashes before stopping this process.
setTimeout(() => process.exit(0), PATIENCE_MS);
