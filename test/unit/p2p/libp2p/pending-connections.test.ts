import assert from 'node:assert/strict';
import { test } from 'node:test';
import { multiaddr } from '@multiformats/multiaddr';
import type { Arrival } from '../../../../p2p/libp2p/connections/pending-connections.ts';
import { PendingConnections } from '../../../../p2p/libp2p/connections/pending-connections.ts';

const ROOM = 8;
const isMembers = (host: string): boolean => host === '10.0.0.1' || host === '10.0.0.11';

function roomFor(): {
  readonly arrivals: PendingConnections;
  readonly knock: (host: string) => { readonly isIn: boolean };
  readonly out: string[];
} {
  const arrivals = new PendingConnections({ max: ROOM, isMemberHost: isMembers });
  const out: string[] = [];
  let at = 0;
  const knock = (host: string) => {
    const name = `${host} ${at}`;
    const arrival = new EventTarget() as unknown as Arrival & { abort: () => void };
    Object.assign(arrival, { remoteAddr: multiaddr(`/ip4/${host}/tcp/${1000 + at}`), abort: () => out.push(name) });
    at += 1;
    return { isIn: arrivals.add(arrival) };
  };
  return { arrivals, knock, out };
}

test('SC-4 a new connection evicts the oldest from the busiest address', () => {
  const { arrivals, knock, out } = roomFor();
  for (let at = 0; at < ROOM; at += 1) assert.ok(knock('10.0.0.9').isIn);
  assert.deepEqual(out, []);
  assert.ok(knock('10.0.0.2').isIn);
  assert.ok(knock('10.0.0.9').isIn, 'the busiest address must also evict its own oldest connection');
  assert.deepEqual(out, ['10.0.0.9 0', '10.0.0.9 1']);
  assert.equal(arrivals.count, ROOM);
});

test('SC-4 strangers push out each other, never a member’s address', () => {
  const { arrivals, knock, out } = roomFor();
  assert.ok(knock('10.0.0.1').isIn);
  assert.ok(knock('10.0.0.1').isIn);
  for (let at = 0; at < 100; at += 1) knock(`10.1.0.${at}`);
  assert.equal(arrivals.count, ROOM);
  assert.equal(out.length, 100 - (ROOM - 2));
  assert.deepEqual(
    out.filter((name) => name.startsWith('10.0.0.1 ')),
    [],
  );
});

test('SC-4 a stranger is refused when members fill every slot', () => {
  const { knock, out } = roomFor();
  for (let at = 0; at < ROOM; at += 1) knock(at % 2 === 0 ? '10.0.0.1' : '10.0.0.11');
  assert.equal(knock('10.0.0.8').isIn, false);
  assert.deepEqual(out, []);
});
