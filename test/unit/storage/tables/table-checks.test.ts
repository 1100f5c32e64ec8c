/** Tables are checked in rotation at each opening, all at once after two unclean shutdowns, and before a scrub. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { closeSync, openSync, readFileSync, readdirSync, rmSync, writeSync } from 'node:fs';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { after, describe, it } from 'node:test';
import type { Store } from '../../../../p2p/ports.ts';
import type { KeyRef } from '../../../../p2p/types.ts';
import { openStore } from '../../../contract/tested-store.ts';
import { type Level, createLevel } from '../../../../storage/level/level.ts';
import { fenceTables, whileOpen } from '../../../../storage/tables/check-tables.ts';
import { liveTables } from '../../../../storage/tables/manifest.ts';
import { TableChecks } from '../../../../storage/tables/table-checks.ts';
import { keyRef, objectMutation } from '../../../contract/store-samples.ts';
import {
  KEYS,
  REFS,
  flipped,
  forgetChecks,
  layoutOf,
  makeSample,
  put,
  recordBlocks,
  spoil,
  tablesOf,
  valueOf,
} from './table-samples.ts';

const roots: string[] = [];
after(() => roots.forEach((root) => rmSync(root, { recursive: true, force: true })));

const TABLES = 3;

/** Each reopening turns the previous log into a table. */
async function storeOfTables(): Promise<string> {
  const root = await mkdtemp(join(tmpdir(), 'ringleaf-checks-'));
  roots.push(root);
  const dir = join(root, 'store');
  for (let opening = 0; opening <= TABLES; opening += 1) {
    const store = await openStore({ dir });
    await store.commit([objectMutation(keyRef('checks', `key-${opening}`), 'x'.repeat(300))]);
    await store.close();
  }
  forgetChecks(dir);
  assert.equal(tablesOf(dir).length, TABLES);
  return dir;
}

/** Corrupts one byte in each table, so that every table that is checked produces a warning. */
function spoilAll(dir: string): void {
  for (const name of tablesOf(dir)) spoil(dir, name, [[20, 0x41]]);
}

/** Runs the checks of one opening. @returns The tables found to be damaged. */
async function begin(dir: string, bytesMax: number, end: 'closed' | 'unclean'): Promise<readonly string[]> {
  const checks = new TableChecks(dir, bytesMax);
  await checks.beforeOpening();
  if (end === 'closed') checks.closed();
  return checks.warnings.map((warning) => /\d+\.ldb/.exec(warning)?.[0] ?? '');
}

describe('ST-13 tables are checked', () => {
  it('in rotation, up to a byte limit per opening', async () => {
    const dir = await storeOfTables();
    spoilAll(dir);
    const found = [];
    for (let opening = 0; opening < TABLES; opening += 1) found.push(await begin(dir, 1, 'closed'));
    assert.deepEqual(
      found.map(({ length }) => length),
      Array.from({ length: TABLES }, () => 1),
    );
    assert.equal(new Set(found.flat()).size, TABLES);
    spoilAll(dir);
    assert.deepEqual(await begin(dir, 1, 'closed'), found[0], 'the rotation must wrap around');
    assert.equal((await begin(dir, 1_000_000, 'closed')).length, TABLES - 1);
  });

  it('all at once after two unclean shutdowns in a row', async () => {
    const dir = await storeOfTables();
    await begin(dir, 1, 'unclean');
    await begin(dir, 1, 'closed');
    await begin(dir, 1, 'unclean');
    await begin(dir, 1, 'unclean');
    spoilAll(dir);
    assert.equal((await begin(dir, 1, 'unclean')).length, TABLES);
  });

  it('before a scrub, a share with each page, also across a restart', async () => {
    const dir = await storeOfTables();
    const open = async (): Promise<TableChecks> => {
      const checks = new TableChecks(dir, 1);
      await checks.beforeOpening();
      return checks;
    };
    const first = await open();
    spoilAll(dir);
    assert.deepEqual([await first.beforeScrub(true), await first.beforeScrub(false)], [false, false]);
    assert.equal(first.warnings.length, 1, 'a table larger than its share delays the next');
    first.closed();
    const second = await open();
    assert.equal(second.warnings.length, 1);
    assert.equal(await second.beforeScrub(false), true);
    assert.equal(second.warnings.length, TABLES - 1);
  });

  it('but not by a refused opening, which changes nothing', async () => {
    const { root, dir, name } = await makeSample();
    roots.push(root);
    const store = await openStore({ dir });
    spoil(dir, name, [
      [20, 0x41],
      [21, 0x41],
    ]);
    const paths = [`${dir}.checked`, join(dir, name)];
    const contents = () => [readdirSync(dirname(dir)), ...paths.map((path) => readFileSync(path, 'latin1'))];
    const before = contents();
    for (let attempt = 0; attempt < 3; attempt += 1) await assert.rejects(openStore({ dir }), { code: 'STORE_LOCKED' });
    assert.deepEqual(contents(), before);
    await store.close();
    assert.equal((JSON.parse(readFileSync(`${dir}.checked`, 'utf8')) as { uncleanEnds: number }).uncleanEnds, 0);
  });

  it('even if the checkpoint file is truncated', async () => {
    const dir = await storeOfTables();
    spoilAll(dir);
    const file = openSync(`${dir}.checked`, 'w');
    writeSync(file, '{"next":');
    closeSync(file);
    assert.equal((await begin(dir, 1_000_000, 'closed')).length, TABLES);
  });
});

/** Overwrites in place, as a failing disk would, because LevelDB has the file memory-mapped. */
function spoilInPlace(path: string, wrong: Buffer): void {
  const file = openSync(path, 'r+');
  writeSync(file, wrong, 0, wrong.length, 0);
  closeSync(file);
}

/** Opens a store with one table. `spoilBlocks` corrupts two of its record blocks, one beyond repair. */
async function openToSpoil() {
  const { root, dir, name, bytes } = await makeSample();
  roots.push(root);
  const clock = { nowMs: 0 };
  const levels: Level[] = [];
  const create = (path: string) => {
    levels.push(createLevel(path));
    return levels.at(-1) as Level;
  };
  const store = await openStore({ dir, nowMs: () => clock.nowMs, reopenIntervalMs: 1000, createLevel: create });
  const [wrongTwice, wrongOnce] = recordBlocks(bytes).toReversed();
  assert.ok(wrongTwice !== undefined && wrongOnce !== undefined);
  const spoilBlocks = () =>
    spoilInPlace(
      join(dir, name),
      flipped(bytes, [
        [wrongTwice.offset + 7, 0x35],
        [wrongTwice.offset + 99, 0x35],
        [wrongOnce.offset + 7, 0x35],
      ]),
    );
  const compact = async () => levels.at(-1)?.compactRange(Buffer.from([0]), Buffer.from([0xff]));
  /** Fences the damaged blocks, so that LevelDB hits them unless a check gets there first. */
  const fence = () => fenceTables(dir, liveTables(dir) ?? [], whileOpen());
  return { dir, store, clock, compact, fence, spoilBlocks };
}

/** Reads continuously, in pages that span event loop turns. `end` rethrows any read error. */
function readOnAndOn(store: Store): { readonly end: () => Promise<void> } {
  let isOver = false;
  const loop = async () => {
    while (!isOver) {
      const [listed] = await Promise.all([
        store.list({ bucket: 'tables', prefix: '', after: undefined, limit: KEYS, conflictsOnly: false }),
        store.scanPartition(1, undefined, KEYS),
      ]);
      assert.equal(new Set(listed.map(({ key }) => key)).size, listed.length, 'nothing is read twice');
    }
  };
  const looping = loop();
  return {
    end: async () => {
      isOver = true;
      await looping;
    },
  };
}

async function unreadable(store: Store): Promise<readonly KeyRef[]> {
  const refs: KeyRef[] = [];
  for (const [index, ref] of REFS.entries()) {
    const object = await store.read(ref).catch(() => undefined);
    if (object === undefined) refs.push(ref);
    else assert.equal(Buffer.from(object).toString(), valueOf(index));
  }
  return refs;
}

describe('ST-13 damage that occurs while the store is open', () => {
  it('is removed before a scrub without disturbing requests', async () => {
    const { store, compact, spoilBlocks } = await openToSpoil();
    spoilBlocks();
    const writes = REFS.slice(0, 20).map((ref, index) => store.commit([put(ref, index, 0)]));
    const reads = readOnAndOn(store);
    const page = await store.scan(undefined, 9999);
    await reads.end();
    const told = [...page.damaged, ...page.miscounted].map(({ leaf, partition }) => `${partition}/${leaf}`);
    await Promise.all(writes);
    assert.equal(store.identity.warnings.length, 1);
    assert.match(store.identity.warnings[0] ?? '', /^a part of a file/);
    const lost = await unreadable(store);
    assert.ok(lost.length > 0 && lost.length < KEYS / 2);
    for (const { leaf, partition } of lost) assert.ok(told.includes(`${partition}/${leaf}`));

    await compact();
    assert.deepEqual(await unreadable(store), lost);
    await store.commit(REFS.map((ref, index) => put(ref, index, 0)));
    assert.deepEqual([store.counts().readOnly, await unreadable(store)], [undefined, []]);
    await store.close();
  });

  it('is removed after a compaction failed on it', async () => {
    const { dir, store, clock, compact, fence, spoilBlocks } = await openToSpoil();
    spoilBlocks();
    await fence();
    await compact().catch(() => undefined);
    const again = REFS.map((ref, index) => put(ref, index, 0));
    await assert.rejects(store.commit(again), { code: 'STORE_READ_ONLY', message: /Corruption/ });
    clock.nowMs = 1001;
    await store.commit(again);
    await compact();
    await store.commit(again);
    assert.equal(store.counts().readOnly, undefined);
    assert.deepEqual(await unreadable(store), []);
    await store.close();
    const next = await openStore({ dir });
    assert.equal(next.identity.hasLost, true, 'the next open must report the loss');
    await next.close();
  });

  it('is reported once, before any other reply', async () => {
    const { store, clock, compact, fence, spoilBlocks } = await openToSpoil();
    const told: string[] = [];
    store.onLoss(() => told.push('lost'));
    spoilBlocks();
    await fence();
    await compact().catch(() => undefined);
    await assert.rejects(store.commit([put(REFS[0] as KeyRef, 0, 0)]));
    clock.nowMs = 1001;
    await store.commit([put(REFS[0] as KeyRef, 0, 0)]).then(() => told.push('committed'));
    await store.scan(undefined, 10);
    assert.deepEqual(told, ['lost', 'committed']);
    await store.close();
  });
});

// @tier ci, portable
describe('ST-13 data loss', () => {
  /** Opens the store, which detects the loss, and kills the process before the loss is reported. */
  const die = (dir: string) => {
    const text = `import { openStore } from '${new URL('../../../contract/tested-store.ts', import.meta.url).href}';
      await openStore({ dir: ${JSON.stringify(dir)} });
      process.kill(process.pid, 'SIGKILL');`;
    const { stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', text], { encoding: 'utf8' });
    assert.equal(stderr, '');
  };

  it('is reported until a clean close, and remembered until a scrub', async () => {
    const { root, dir, name, bytes } = await makeSample();
    roots.push(root);
    const block = layoutOf(bytes).data[1];
    assert.ok(block !== undefined);
    spoil(dir, name, [
      [block.offset + 60, 1],
      [block.offset + 61, 2],
      [block.offset + 62, 4],
    ]);
    die(dir);
    die(dir);
    let store = await openStore({ dir });
    assert.equal(store.identity.hasLost, true);
    assert.match(store.identity.warnings.join(), /^a part of a file of the store cannot be read[^,]*$/);
    await store.close();
    store = await openStore({ dir });
    assert.deepEqual([store.identity.hasLost, store.identity.warnings], [true, []]);
    await store.scan(undefined, 1);
    await store.close();
    store = await openStore({ dir });
    assert.equal(store.identity.hasLost, false);
    await store.close();
  });
});
