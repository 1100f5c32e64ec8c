// @tier ci, portable
/** `findAbsent` names new keys, and never one whose rows are damaged or lost. */
import assert from 'node:assert/strict';
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import type { Store } from '../../../p2p/ports.ts';
import { indexKey, objectKey } from '../../../storage/base/keyspace.ts';
import { FOOTER_BYTES } from '../../../storage/tables/table-format.ts';
import { fenceTables, whileOpen } from '../../../storage/tables/check-tables.ts';
import { liveTables } from '../../../storage/tables/manifest.ts';
import { loseRow, spoilRow } from '../../contract/spoil-row.ts';
import { keyRef } from '../../contract/store-samples.ts';
import { openStore } from '../../contract/tested-store.ts';
import { flipped, forgetChecks, layoutOf, makeSample, REFS, type Sample, spoil } from './tables/table-samples.ts';

const NEW = keyRef('tables', 'key-5-new', { partition: 2, leaf: 5 });
const REF = REFS[5] ?? assert.fail();

let sample: Sample;
let copies = 0;
before(async () => void (sample = await makeSample()));
after(() => rmSync(sample.root, { recursive: true, force: true }));

async function openDamaged(damage: (dir: string) => unknown): Promise<{ store: Store; dir: string }> {
  const dir = join(sample.root, `copy-${(copies += 1)}`);
  cpSync(sample.dir, dir, { recursive: true });
  forgetChecks(dir);
  await damage(dir);
  return { store: await openStore({ dir, seeksFromKeys: 0, purgeFreeBytes: 0 }), dir };
}

/** Also asks for each key alone, so that the error of one seek does not cover for the others. */
async function assertNoneAbsent(store: Store, what: string): Promise<void> {
  const inBatch = await store.findAbsent(REFS);
  for (const ref of REFS) {
    if ((await store.findAbsent([ref])).size === 0 && !inBatch.has(ref.id)) continue;
    // A key that has lost both of its rows cannot be told from a new one.
    assert.equal(await store.read(ref).catch(() => 'damaged'), undefined, `${ref.key} looks new after ${what}`);
  }
}

test('ST-190 new and dropped keys are absent, and stored ones are not', async () => {
  const { store } = await openDamaged(() => undefined);
  await store.commit([{ kind: 'drop', ref: REF, leafDelta: new Uint8Array(8), keysDelta: -1 }]);
  assert.deepEqual(await store.findAbsent([NEW, ...REFS]), new Set([NEW.id, REF.id]));
  await store.close();
});

for (const [verb, damage] of Object.entries({ damaged: spoilRow, lost: loseRow }))
  for (const [row, key] of Object.entries({ record: objectKey(REF), 'index row': indexKey(REF.id) }))
    test(`ST-190 a key with a ${verb} ${row} is not absent`, async () => {
      const { store } = await openDamaged((dir) => damage(dir, key));
      assert.deepEqual(await store.findAbsent([REF, NEW]), new Set([NEW.id]));
      await store.close();
    });

test('ST-190 no damaged block, filter, index or end of a table makes a key absent', async () => {
  const { data, metaindex, index } = layoutOf(sample.bytes);
  const starts = [
    ...data,
    { offset: metaindex.offset - 60 },
    index,
    { offset: sample.bytes.length - FOOTER_BYTES - 3 },
  ];
  for (const { offset } of starts) {
    const flips = [3, 7, 9].map((at) => [offset + at, 0x35] as const);
    const { store } = await openDamaged((dir) => spoil(dir, sample.name, flips));
    await assertNoneAbsent(store, `damage at ${offset}`);
    await store.purge();
    await assertNoneAbsent(store, `damage at ${offset} and a compaction`);
    await store.close();
  }
});

test('ST-190 no block that is fenced while the store is open makes a key absent', async () => {
  for (const { offset } of layoutOf(sample.bytes).data) {
    const { store, dir } = await openDamaged(() => undefined);
    const flips = [7, 99].map((at) => [offset + at, 0x35] as const);
    writeFileSync(join(dir, sample.name), flipped(sample.bytes, flips), { flag: 'r+' });
    await fenceTables(dir, liveTables(dir) ?? [], whileOpen());
    await assertNoneAbsent(store, `a fence at ${offset}`);
    await store.close();
  }
});
