/** SC-197: members answer the groups of puts that release 0.7 sends. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';

const BUCKET = 'notes';
const refOf = (key: string) => keyRef(BUCKET, key, PARTITIONS);

function setUp() {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'], config: { exchangeIntervalMs: 3_600_000 } });
  let object: Uint8Array = new Uint8Array();
  lab.onMessage = (_from, _to, message) => {
    if (message.kind === 'replicate') object = message.object;
  };
  lab.put(BUCKET, 'sample', 'value');
  lab.run(1_000);
  const all = Array.from({ length: 40 }, (_, index) => ({ key: `k${index}`, object }));
  const owned = all.filter(({ key }) => lab.primaries(refOf(key)).includes('ben'));
  const foreign = all.filter((copy) => !owned.includes(copy));
  const isStored = ({ key }: { readonly key: string }): boolean => lab.holders(refOf(key)).includes('ben');
  const ask = (message: Message, kind: Message['kind']): Message | undefined => {
    let reply: Message | undefined;
    lab.onMessage = (from, _to, sent) => {
      if (from === 'ben' && sent.kind === kind) reply = sent;
    };
    lab.member('ben').feed({ kind: 'message', from: 'ada', message });
    lab.until('ben has replied', () => reply !== undefined);
    return reply;
  };
  const isAcknowledged = (copies: typeof owned): boolean => {
    const reply = ask({ kind: 'replicate-group', id: 9_999, bucket: BUCKET, copies, readEpoch: 0 }, 'replicate-reply');
    return reply?.kind === 'replicate-reply' && reply.durable;
  };
  return { owned, foreign, isStored, ask, isAcknowledged };
}

test('SC-197 a member accepts groups, and stores every copy', () => {
  const { owned, isStored, ask, isAcknowledged } = setUp();
  const kind = 'accepts-replicate-group';
  assert.deepEqual(ask({ kind, isReply: false }, kind), { kind, isReply: true });
  assert.ok(isAcknowledged(owned));
  assert.ok(owned.length > 1 && owned.every(isStored));
});

test('SC-197 a foreign or undecodable copy fails its group', () => {
  const { owned, foreign, isStored, isAcknowledged } = setUp();
  assert.equal(isAcknowledged([owned[0]!, foreign[0]!]), false);
  assert.equal(isAcknowledged([{ ...owned[1]!, object: Uint8Array.of(255) }, owned[2]!]), false);
  assert.deepEqual([foreign[0]!, owned[1]!].map(isStored), [false, false]);
});
