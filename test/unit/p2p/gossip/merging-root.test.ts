/** Gossip between members whose facts differ only in the setting `merging`. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bytesEqual } from '../../../../p2p/bytes/bytes.ts';
import type { Effect } from '../../../../p2p/kernel/events.ts';
import { Gossip } from '../../../../p2p/gossip/gossip.ts';
import { BucketRegistry, type BucketRecord } from '../../../../p2p/membership/bucket-registry.ts';
import { FactTree } from '../../../../p2p/membership/fact-tree.ts';
import { DEFAULT_SETTINGS } from '../../../../p2p/buckets.ts';
import { SeededRandom } from '../../../sim/world/random.ts';
import { trio } from '../node/trio.ts';

const CONTACTS = 40;
const record = (version: number, merging?: 'auto'): BucketRecord => ({
  bucket: 'b',
  version,
  by: 'ben',
  settings: { ...DEFAULT_SETTINGS, ...(merging && { merging }) },
});

/** Counts fact exchanges between Ada, who has `ours`, and a peer that has `theirs`. */
function contacts(ours: BucketRecord, theirs: BucketRecord) {
  const { node, answer } = trio();
  const { team, kernel, fencing } = node.core;
  Object.assign(kernel, { random: new SeededRandom(1, 'contacts') });
  const gossip = new Gossip(kernel, team, fencing, {
    records: () => undefined,
    statements: () => undefined,
    buckets: () => undefined,
    confirmed: () => undefined,
    unshared: () => undefined,
  });
  team.buckets.merge(ours);
  const buckets = new BucketRegistry();
  buckets.merge(theirs);
  const root = new FactTree(team.roster, buckets).root();
  const beat = { heartbeat: 1, boot: '', root, raised: 0, minEpoch: 0, isSure: false, news: [] };
  const sent = (effects: readonly Effect[]) =>
    effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : []));
  let [answered, begun] = [0, 0];
  for (let id = 0; id < CONTACTS; id += 1) {
    const reply = sent(answer('ben', { kind: 'gossip-beat', id, ...beat })).find(
      (message) => message.kind === 'gossip-beat-reply',
    );
    assert.ok(reply?.kind === 'gossip-beat-reply');
    if (!bytesEqual(reply.root, root)) answered += 1;
    gossip.contact('ben');
    const asked = sent(node.step({ kind: 'wake' }, kernel.now)).findLast((message) => message.kind === 'gossip-beat');
    assert.ok(asked?.kind === 'gossip-beat');
    if (
      sent(answer('ben', { kind: 'gossip-beat-reply', id: asked.id, ...beat })).some(
        ({ kind }) => kind === 'gossip-briefs',
      )
    )
      begun += 1;
  }
  return { answered, begun };
}

test('a changed setting alone spreads at the next contact', () => {
  for (const [ours, theirs] of [
    [record(2, 'auto'), record(1)],
    [record(2), record(1, 'auto')],
    [record(1), record(1, 'auto')],
    [record(1, 'auto'), record(1)],
  ] as const) {
    assert.deepEqual(contacts(ours, theirs), { answered: CONTACTS, begun: CONTACTS });
  }
  assert.deepEqual(contacts(record(1, 'auto'), record(1, 'auto')), { answered: 0, begun: 0 });
});
