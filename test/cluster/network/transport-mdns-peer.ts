/** A peer process for `transport-mdns.test.ts`. Admits every peer of its team and prints peer events. */
import { PATIENCE_MS } from '../../patience.ts';
import { fakeGate, startPeer, teamOf } from '../../unit/p2p/libp2p/harness.ts';

const [team = '', address = ''] = process.argv.slice(2);
const peer = await startPeer(new Set(), {
  team: teamOf(team),
  listen: [`/ip4/${address}/tcp/0`],
  mdns: true,
  gate: { ...fakeGate(new Set()), admit: () => true, isMember: () => true },
});
peer.host.transport.onPeer((event) => {
  console.log(event.kind, event.member);
});
console.log('listening');
// Exit eventually, even if the test crashes before stopping this process.
setTimeout(() => process.exit(0), PATIENCE_MS);
