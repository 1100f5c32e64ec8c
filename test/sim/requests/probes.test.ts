/** Members answer the probes of 0.10, and the messages that it sends until a probe has succeeded. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyRef } from '../../../p2p/ring/position.ts';
import { encodeMessage } from '../../../p2p/wire/codec.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { Lab } from '../world/lab.ts';

const ID = 7;

/** Returns ben's replies to a message from ada. */
function repliesTo(lab: Lab, message: Message): readonly Message[] {
  const replies: Message[] = [];
  lab.onMessage = (from, _, one) =>
    void (from === 'ben' && ('isReply' in one || ('id' in one && one.id === ID)) && replies.push(one));
  lab.member('ben').receive('ada', encodeMessage(message));
  lab.run(500);
  return replies;
}

test('WR-27 each question for a kind of message is answered once', () => {
  const lab = new Lab({ up: ['ada', 'ben'] });
  for (const name of ['batches', 'read-group', 'replicate-group', 'list-some', 'packed'] as const) {
    const kind = `accepts-${name}` as const;
    assert.deepEqual(repliesTo(lab, { kind, isReply: false }), [{ kind, isReply: true }]);
  }
});

test('WR-27 the empty requests with which 0.10 probes are answered', () => {
  const lab = new Lab({ up: ['ada', 'ben'] });
  const epochs = { epoch: 0, readEpoch: 0, minEpoch: 0 };
  const probes: readonly Message[] = [
    { kind: 'versions', id: ID, keys: [] },
    { kind: 'versions-offer', id: ID, keys: [] },
    { kind: 'index-query', id: ID, query: new Uint8Array(), timeoutMs: 0 },
    { kind: 'reap', id: ID, phase: 'drop', ...epochs, team: new Uint8Array(8), keys: [] },
  ];
  assert.deepEqual(
    probes.flatMap((probe) => repliesTo(lab, probe)),
    [
      { kind: 'versions-reply', id: ID, versions: [], isWhole: true, readEpoch: 0 },
      { kind: 'versions-offer-reply', id: ID },
      { kind: 'index-query-reply', id: ID, answer: undefined },
      { kind: 'reap-reply', id: ID, highest: 0, agreed: [0] },
    ],
  );
});

test('WR-27 single writes and reads with whole contexts, and plain lists, are served', () => {
  const lab = new Lab({ up: ['ada', 'ben'], config: { foldBytes: 1 } });
  lab.put('notes', 'k', 'text', 'ada', { w: 'all' });
  const object = lab.member('ada').disk.objects.get(keyRef('notes', 'k', lab.partitions).id)!.bytes;
  const of = { id: ID, bucket: 'notes', key: 'copy', asPrimary: true };
  const view = lab.core('ada').team.placementHash();
  const requests: readonly Message[] = [
    { kind: 'replicate', ...of, object, standsFor: undefined, readEpoch: 0 },
    { kind: 'read', ...of, digest: true },
    { kind: 'list', id: ID, view, bucket: 'notes', prefix: '', after: undefined, limit: 10 },
  ];
  assert.partialDeepStrictEqual(
    requests.flatMap((request) => repliesTo(lab, request)),
    [
      { kind: 'replicate-reply', durable: true },
      { kind: 'read-reply', refused: false },
      { kind: 'list-reply', entries: [{ key: 'copy' }, { key: 'k' }] },
    ],
  );
});
