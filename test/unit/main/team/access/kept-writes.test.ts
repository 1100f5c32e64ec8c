import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { KeptWrites, withoutKept } from '../../../../../main/team/access/kept-writes.ts';
import { KEPT_SETTINGS_ROW, keyRef, MOVES_BUCKET, TEAM_NONCE_BYTES } from '../../../../../p2p/index.ts';
import { openStore } from '../../../../../storage/index.ts';
import { testScope } from '../../../../virtual-time.ts';

test('discarding removes all kept rows, and no hint for another member', async (t) => {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-test-'));
  const store = await openStore({ dir });
  const scope = testScope();
  const engine = { onNotice: () => () => undefined };
  const kept = new KeptWrites(scope, { engine, store, team: { nonce: new Uint8Array(TEAM_NONCE_BYTES) }, self: 'me' });
  t.after(async () => {
    await scope.stop();
    await store.close();
    await rm(dir, { recursive: true });
  });
  const hint = (target: string, bucket: string, key: string) =>
    ({ kind: 'hint', target, ref: keyRef(bucket, key, 8), object: Uint8Array.of(1) }) as const;
  await store.commit([
    ...Array.from({ length: 150 }, (_, index) => hint('me', 'notes', `note ${index}`)),
    hint('me', MOVES_BUCKET, 'log'),
    hint('ada', 'notes', 'note 1'),
    { kind: 'meta', name: `${KEPT_SETTINGS_ROW}notes`, bytes: Uint8Array.of(1) },
  ]);
  assert.deepEqual([...withoutKept(store.counts(), 'me').hints], [['ada', 1]]);
  assert.equal(await kept.discard(), 150);
  assert.deepEqual([await store.hintTargets(), await store.meta(KEPT_SETTINGS_ROW)], [['ada'], []]);
});
