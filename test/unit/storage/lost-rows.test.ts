// @tier ci
/**
 * Records in a discarded part of a table are still reported as damaged after compactions have removed all trace of it.
 */
import assert from 'node:assert/strict';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, describe, it } from 'node:test';
import type { Store } from '../../../p2p/ports.ts';
import { CorruptRecordError } from '../../../p2p/ports.ts';
import { PARTS_BUCKET } from '../../../p2p/buckets.ts';
import { codec, openStore } from '../../contract/tested-store.ts';
import { objectKey } from '../../../storage/base/keyspace.ts';
import { PLAIN_ROWS } from '../../../storage/level/row-codec.ts';
import type { Handle } from '../../../storage/tables/table-format.ts';
import { loseRow } from '../../contract/spoil-row.ts';
import { keyRef, objectMutation } from '../../contract/store-samples.ts';
import {
  KEYS,
  REFS,
  forgetChecks,
  hashOf,
  layoutOf,
  makeSample,
  recordBlocks,
  spoil,
  tablesOf,
} from './tables/table-samples.ts';

const roots: string[] = [];
after(() => roots.forEach((root) => rmSync(root, { recursive: true, force: true })));

const laterHash = (index: number) => hashOf(index + KEYS);
const leafDelta = (index: number) => hashOf(index).map((byte, at) => byte ^ (laterHash(index)[at] ?? 0));

/** Overwrites every record of the sample. @returns The store's folder and the table with the new values. */
async function changedSince(): Promise<{
  readonly dir: string;
  readonly name: string;
  readonly data: readonly Handle[];
}> {
  const { root, dir, name: first } = await makeSample();
  roots.push(root);
  const store = await openStore({ dir });
  await store.commit(
    REFS.map((ref, index) =>
      objectMutation(
        ref,
        `later ${ref.key} `.repeat(30),
        { hash: laterHash(index) },
        { leafDelta: leafDelta(index), keysDelta: 0 },
      ),
    ),
  );
  await store.close();
  // Reopening turns the log into a table.
  await (await openStore({ dir })).close();
  const [name] = tablesOf(dir).filter((one) => one !== first);
  assert.ok(name !== undefined);
  return { dir, name, data: layoutOf(readFileSync(join(dir, name))).data };
}

type Answer = 'later' | 'refused' | 'another';

async function answers(store: Store): Promise<readonly Answer[]> {
  return Promise.all(
    REFS.map((ref) =>
      store.read(ref).then(
        (object): Answer =>
          Buffer.from(object ?? [])
            .toString()
            .startsWith(`later ${ref.key} `)
            ? 'later'
            : 'another',
        (error: unknown): Answer => (error instanceof CorruptRecordError ? 'refused' : 'another'),
      ),
    ),
  );
}

describe('ST-33 records that were in a lost part of a table', () => {
  it('stay damaged after compactions where an older state is left', async () => {
    const source = await changedSince();
    let refused = 0;
    for (const { offset } of source.data) {
      const dir = join(dirname(source.dir), `spoilt-${offset}`);
      cpSync(source.dir, dir, { recursive: true });
      forgetChecks(dir);
      spoil(dir, source.name, [
        [offset + 7, 0x35],
        [offset + 99, 0x53],
      ]);
      let store = await openStore({ dir });
      const atOnce = await answers(store);
      assert.ok(!atOnce.includes('another'), `damage at ${offset} exposed an older value`);
      await store.purge();
      assert.deepEqual(await answers(store), atOnce, `a compaction changed the results, with damage at ${offset}`);
      await store.close();
      store = await openStore({ dir });
      assert.deepEqual(await answers(store), atOnce, `reopening changed the results, with damage at ${offset}`);
      await store.close();
      refused += atOnce.filter((answer) => answer === 'refused').length;
    }
    assert.ok(refused >= KEYS, `only ${refused} reads were refused`);
  });

  it('stay damaged after compactions where nothing is left', async () => {
    const { root, dir, name, bytes } = await makeSample();
    roots.push(root);
    // The open seeks to `from`. If LevelDB has shortened that key, the seek lands in the block and counts it too.
    const block =
      codec === PLAIN_ROWS
        ? layoutOf(bytes).data.at(-2)
        : recordBlocks(bytes).find(({ from }) => codec.plainKey(from) !== undefined);
    assert.ok(block !== undefined);
    spoil(dir, name, [
      [block.offset + 7, 0x35],
      [block.offset + 99, 0x53],
    ]);
    const store = await openStore({ dir });
    await store.purge();
    const read = await Promise.allSettled(REFS.map((ref) => store.read(ref)));
    assert.ok(
      read.every((result) => result.status === 'rejected' || result.value !== undefined),
      'a damaged record must not read as absent',
    );
    const lost = REFS.filter((_, index) => read[index]?.status === 'rejected');
    assert.ok(lost.length > 0 && lost.length < KEYS / 2);
    assert.equal(store.counts().corrupt, lost.length);
    const [first] = lost;
    assert.ok(first !== undefined);
    await store.commit([objectMutation(first, 'a copy')]);
    assert.equal(Buffer.from((await store.read(first)) ?? []).toString(), 'a copy');
    await store.close();
  });
});

it('ST-33 a lost file part that is still indexed is reported as damaged', async () => {
  const root = mkdtempSync(join(tmpdir(), 'ringleaf-lost-'));
  roots.push(root);
  const [lost, absent] = ['lost', 'absent'].map((key) => keyRef(PARTS_BUCKET, key));
  assert.ok(lost !== undefined && absent !== undefined);
  const dir = join(root, 'store');
  let store = await openStore({ dir });
  await store.commit([objectMutation(lost, 'part')]);
  await store.close();
  await loseRow(dir, objectKey(lost));
  store = await openStore({ dir });
  await assert.rejects(store.read(lost), CorruptRecordError);
  assert.equal(await store.read(absent), undefined);
  await store.close();
});
