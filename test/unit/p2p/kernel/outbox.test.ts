/** How the messages of one step are merged. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Outbox } from '../../../../p2p/kernel/outbox.ts';
import { BATCH_BYTES, MESSAGES_IN_BATCH } from '../../../../p2p/wire/limits.ts';
import type { Message } from '../../../../p2p/wire/message.ts';
import { PARTS_BUCKET } from '../../../../p2p/buckets.ts';

function replicate(id: number, bytes = 1, bucket = 'b'): Message {
  const object = new Uint8Array(bytes);
  return { kind: 'replicate', id, bucket, key: 'k', object, standsFor: undefined, asPrimary: true, readEpoch: 0 };
}

/** Each frame as its recipient, lane and the ids in it. */
function framesOf(outbox: Outbox<never>): readonly string[] {
  return outbox.take().flatMap((effect) => {
    if (effect.kind !== 'send') return [];
    const messages = effect.message.kind === 'batch' ? effect.message.messages : [effect.message];
    return `${effect.to} ${effect.lane} ${messages.map((one) => ('id' in one ? one.id : '')).join()}`;
  });
}

test('WR-24 messages are merged by peer and lane, and never pass another message', () => {
  const outbox = new Outbox<never>();
  for (const id of [1, 2]) for (const to of ['ben', 'cleo']) outbox.send(to, 'quorum', replicate(id));
  outbox.send('ben', 'bulk', replicate(3));
  outbox.send('ben', 'quorum', { kind: 'probe', id: 4 });
  for (const id of [5, 6]) outbox.send('ben', 'quorum', replicate(id));
  assert.deepEqual(framesOf(outbox), [
    'ben quorum 1,2',
    'cleo quorum 1,2',
    'ben bulk 3',
    'ben quorum 4',
    'ben quorum 5,6',
  ]);
  outbox.send('ben', 'quorum', replicate(7));
  assert.deepEqual(framesOf(outbox), ['ben quorum 7'], 'a message of an earlier step is not joined');
});

test('WR-24 a batch message is bounded in messages and bytes, and holds no file part', () => {
  const outbox = new Outbox<never>();
  for (let id = 0; id <= MESSAGES_IN_BATCH; id += 1) outbox.send('ben', 'quorum', replicate(id));
  assert.deepEqual(framesOf(outbox).slice(1), [`ben quorum ${MESSAGES_IN_BATCH}`]);
  for (const id of [1, 2, 3]) outbox.send('ben', 'quorum', replicate(id, BATCH_BYTES / 2));
  for (const id of [4, 5]) outbox.send('ben', 'bulk', replicate(id, 1, PARTS_BUCKET));
  assert.deepEqual(framesOf(outbox), ['ben quorum 1,2', 'ben quorum 3', 'ben bulk 4', 'ben bulk 5']);
});
