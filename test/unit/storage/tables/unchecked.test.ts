// @tier ci, portable
/** In a store that a start checks only in part, nothing makes a wrong byte permanent before its table is checked. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import type { Store } from '../../../../p2p/ports.ts';
import { liveTables } from '../../../../storage/tables/manifest.ts';
import { TableChecks } from '../../../../storage/tables/table-checks.ts';
import { bytesOf, objectMutation } from '../../../contract/store-samples.ts';
import { makeLarge, MIB, openLarge, refAt } from '../large-sample.ts';
import { forgetChecks, hashOf, layoutOf, spoil, tablesOf } from './table-samples.ts';

const TABLES = 8;
const REF = refAt(3);
/** It compresses, so LevelDB caches its block. */
const NEWEST = 'newest '.repeat(100);

/** Overwrites a key, and flips a bit in the name of its newest entry, which exposes the older one. */
async function openWithWrongByte(t: TestContext): Promise<Store> {
  const dir = await makeLarge(t, TABLES);
  const store = await openLarge({ dir });
  await store.commit([objectMutation(REF, NEWEST, { hash: hashOf(1) }, { keysDelta: 0 })]);
  await store.close();
  await (await openLarge({ dir })).close();
  const name = tablesOf(dir).toSorted().at(-1) ?? assert.fail();
  const at = readFileSync(join(dir, name)).indexOf(REF.position);
  assert.ok(at > 0);
  spoil(dir, name, [[at + 3, 1]]);
  forgetChecks(dir);
  const damaged = await openLarge({ dir, checkedBytes: MIB });
  assert.notDeepEqual(await damaged.read(REF), bytesOf(NEWEST));
  return damaged;
}

/** Asserts on booleans, because the difference of two large values takes long to print. */
async function assertNewest(store: Store): Promise<void> {
  assert.ok(Buffer.from((await store.read(REF)) ?? []).toString() === NEWEST, 'the key has an older value');
  await store.close();
}

test('ST-13 a scrub checks the tables before it reads their rows', async (t) => {
  const store = await openWithWrongByte(t);
  let page = await store.scan(undefined, 64);
  for (let pages = 0; page.records === 0 && pages < 4 * TABLES; pages += 1) page = await store.scan(page.next, 64);
  assert.deepEqual([page.records > 0, page.damaged, page.unlisted], [true, [], []]);
  await assertNewest(store);
});

test('ST-13 a resumed scrub that finds a wrong row checks the tables before it reports the row', async (t) => {
  const store = await openWithWrongByte(t);
  const { damaged, unlisted } = await store.scan({ partition: REF.partition, leaf: REF.leaf }, 1);
  assert.deepEqual([damaged, unlisted], [[], []]);
  await assertNewest(store);
});

test('ST-13 a purge of another key checks the tables before it compacts them', async (t) => {
  const store = await openWithWrongByte(t);
  await store.purge([refAt(250)]);
  await assertNewest(store);
});

test('ST-13 an open removes a block that the previous run has only fenced', async (t) => {
  const dir = await makeLarge(t, TABLES);
  const name = `${String(liveTables(dir)?.[3]?.number).padStart(6, '0')}.ldb`;
  const { offset } = layoutOf(readFileSync(join(dir, name))).data[1] ?? assert.fail();
  forgetChecks(dir);
  const first = new TableChecks(dir, 1);
  await first.beforeOpening();
  spoil(dir, name, [
    [offset + 7, 0x35],
    [offset + 99, 0x53],
  ]);
  await first.checkAll(false);
  first.closed();
  const state = JSON.parse(readFileSync(`${dir}.checked`, 'utf8')) as object;
  writeFileSync(`${dir}.checked`, JSON.stringify({ ...state, next: 0 }));

  const second = new TableChecks(dir, 1);
  let losses = 0;
  second.onLoss = () => (losses += 1);
  await second.beforeOpening();
  assert.equal(losses, 1);
});
