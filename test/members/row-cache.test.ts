/** Compares the row cache with fresh scans among whole members, and counts the reads that it saves. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import * as fc from 'fast-check';
import type { Engine } from '../../main/base/engine/engine.ts';
import { execute, unlessRefused } from '../../main/base/engine/outcomes.ts';
import type { RecordRow } from '../../main/contract/index.ts';
import { RowReader } from '../../main/data/queries/row-reader.ts';
import { toListedKey } from '../../main/data/records/key-index.ts';
import { readReachable, toRow } from '../../main/data/records/record-rows.ts';
import { type ParsedRecord, RowCache } from '../../main/data/records/row-cache.ts';
import { openSession } from '../../main/server/api/socket/frames.ts';
import type { Store } from '../../p2p/index.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'Stock';
const contentType = 'application/json';
/** Precedes every key. A cursor makes the cache load the keys of a small bucket too. */
const after = '!';
const sessionOf = (device: Device) => device.member.backend.activeSession;

async function fill(device: Device, count: number, into = bucket): Promise<void> {
  const puts = Array.from({ length: count }, (_, n) => ({ key: `r${n}`, value: `{"n":${n}}`, contentType }));
  await device.call('batch', { bucket: into, puts });
}

async function write(device: Device, key: string, n: number, isBlind = false): Promise<void> {
  const { context } = isBlind ? { context: '' } : await device.call('get', { bucket, key });
  const value = `{"n":${n}}`;
  await device.call('put', { bucket, key, value, encoding: 'utf8', contentType, ...(context !== '' && { context }) });
}

async function setUp(t: TestContext, n: 3 | 'all') {
  const stores = new Map<string, Store>();
  /** The devices whose disks drop all records, so that they stay behind. */
  const dropping = new Set<string>();
  const formed = await formTeam(t, ['ada', 'ben', 'cleo'], {
    adapt: (parts, device) => ({
      ...parts,
      async openStore(dir) {
        const store = await parts.openStore(dir);
        stores.set(device, store);
        const isKept = ({ kind }: { readonly kind: string }): boolean => kind === 'meta' || !dropping.has(device);
        return { ...store, commit: (batch) => store.commit(batch.filter(isKept)) };
      },
    }),
  });
  const { team, ada } = formed;
  await ada.call('setBucket', { bucket, n, w: 2 });
  await team.pass(3_000);
  await fill(ada, 12);
  await team.pass(1_000);

  /** Opens a further cache on ada, and counts the pages that it lists and the rows that it reads. */
  function open({ bytesMax = Infinity, hasNotices = true } = {}) {
    const { engine: plain, scope, membership } = sessionOf(ada);
    const counts = { pages: 0, rows: 0 };
    const counting: Engine['execute'] = (command) => {
      if (command.kind === 'list' && command.withDigest !== true) counts.pages += 1;
      counts.rows += command.kind === 'scan' ? command.entries.length : Number(command.kind === 'get');
      return plain.execute(command);
    };
    const engine = { ...plain, execute: counting, ...(!hasNotices && { onKeyChange: () => () => undefined }) };
    const cache = new RowCache(scope, { engine, store: stores.get('ada')!, ownership: membership.ownership, bytesMax });
    async function scan(name = bucket) {
      const reader = new RowReader(engine, cache, String);
      const records: ParsedRecord[] = [];
      for await (const group of reader.scan(name, { after })) records.push(...group);
      assert.ok(cache.bytes <= bytesMax);
      for (const { row, text = '' } of records) assert.deepEqual(row?.values, JSON.parse(text));
      return records.map(({ key, text, context, siblings, versions }) => ({
        key,
        text,
        context,
        siblings,
        ...(versions && { versions }),
      }));
    }
    return { cache, counts, scan };
  }
  return { ...formed, dropping, open };
}

/** Lists the keys from their owners, and reads each with a quorum. */
async function freshScan(device: Device) {
  const { engine } = sessionOf(device);
  const page = await execute(engine, { kind: 'list', bucket, prefix: '', limit: 1_000 }, 'listed');
  const rows: RecordRow[] = [];
  for (const { key } of page.entries) {
    const stored = await readReachable(engine, { bucket, key });
    const row = stored && (await toRow(engine, { bucket, key }, stored));
    if (row !== undefined) rows.push(row);
  }
  return { rows, page: { ...page, entries: page.entries.map(toListedKey) } };
}

for (const n of [3, 'all'] as const)
  // @tier ci, portable
  test(`scans share their rows, and list again only if an owner differs, with n: ${n}`, TIMEOUT, async (t) => {
    const { team, ada, ben, dropping, open } = await setUp(t, n);
    const { counts, scan } = open();
    await team.run(Promise.all([scan(), scan(), scan()]));
    assert.deepEqual(counts, { pages: 0, rows: 12 });

    await write(ben, 'r3', 100);
    await team.pass(1_000);
    assert.deepEqual(await team.run(scan()), (await team.run(freshScan(ada))).rows);
    assert.deepEqual(counts, { pages: 0, rows: 13 });

    dropping.add('ada');
    await write(ben, 'missed', 1, true);
    await write(ben, 'r4', 200);
    await team.pass(1_000);
    assert.deepEqual(await team.run(scan()), (await team.run(freshScan(ben))).rows);
    assert.deepEqual(counts, { pages: 1, rows: 17 }, 'each missed row is sought here, and then at its owners');
  });

// @tier ci, portable
test('a full cache keeps the first rows of the latest bucket, and an idle one nothing', TIMEOUT, async (t) => {
  const { team, ada, open } = await setUp(t, 3);
  const { cache, counts, scan } = open({ bytesMax: 5_000 });
  await fill(ada, 12, 'Other');
  const readBy = async (name: string): Promise<number> => {
    counts.rows = 0;
    assert.equal((await team.run(scan(name))).length, 12);
    return counts.rows;
  };
  await readBy(bucket);
  const again = await readBy(bucket);
  assert.ok(again > 0 && again < 12, `the scan reread ${again} rows`);
  assert.deepEqual([await readBy('Other'), await readBy(bucket)], [12, 12]);
  await team.skip(2 * 3_600_000);
  assert.equal(cache.bytes, 0);
});

test('a row that is read under a passing resolution is not kept', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const { engine, scope } = sessionOf(ada);
  await write(ada, 'r', 1, true);
  await write(ada, 'r', 2, true);
  const { page, rows } = await team.run(freshScan(ada));
  const changed = Promise.withResolvers<void>();
  const cache = new RowCache(scope, {
    engine: { ...engine, execute: (command) => changed.promise.then(() => engine.execute(command)) },
    store: { list: () => assert.fail() },
    ownership: { ownsAll: () => false },
  });
  const read = async () => (await cache.read(bucket, page.entries, () => Promise.resolve(rows[0])))[0]?.siblings;
  const first = read();
  await ada.call('setBucket', { bucket, resolution: 'lww' });
  changed.resolve();
  assert.equal(await team.run(first), 1);
  await ada.call('setBucket', { bucket, resolution: 'siblings' });
  assert.equal(await team.run(read()), 2);
});

test('a query stops when its client disconnects', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await fill(ada, 130);
  const { rows } = sessionOf(ada);
  assert.equal(rows.bytes, 0);
  const session = openSession(ada.member.dispatch, () => undefined, assert.ifError);
  const { mock } = t.mock.method(rows, 'read', () => Promise.resolve([]).finally(() => session.close()));
  session.receive({ id: 1, call: 'queryRecords', params: { bucket } });
  await team.until(() => assert.ok(mock.callCount() > 0));
  await team.pass(1_000);
  assert.equal(mock.callCount(), 1);
});

const KINDS = ['write', 'sibling', 'delete', 'move', 'repair', 'separate', 'heal', 'ring', 'resolve', 'evict'] as const;
const step = fc.record({ kind: fc.constantFrom(...KINDS), by: fc.nat(2), from: fc.nat(15), to: fc.nat(15) });

for (const seed of [1, 2, 3, 4])
  // @tier ci
  test(`the cache equals a fresh scan after each random change, with seed ${seed}`, TIMEOUT, async (t) => {
    const { team, ada, open } = await setUp(t, seed % 2 === 0 ? 'all' : 3);
    await fill(ada, 12, 'Other');
    const caches = [open(), open({ bytesMax: 6_000 }), open({ hasNotices: false })];
    let guest: Device | undefined;
    let proofs = 0;
    const steps = await fc.sample(fc.noBias(step), { seed: seed * Number(process.env['TEST_SEED'] ?? 1), numRuns: 40 });
    for (const [at, { kind, by, from, to }] of steps.entries()) {
      const [device, name] = [team.devices[by]!, { bucket, key: `r${from}` }];
      const changes: Record<typeof kind, () => Promise<unknown>> = {
        write: () => write(device, name.key, at),
        sibling: () => write(device, name.key, at, true),
        delete: async () => device.call('delete', { ...name, context: (await device.call('get', name)).context }),
        move: () => device.call('move', { from: name, to: { bucket, key: `r${to}-${at}` } }),
        repair: () => device.call('repair', { bucket }),
        separate: () => team.separate([device]),
        heal: () => team.heal(),
        async ring() {
          await team.heal();
          await team.pass(10_000);
          await guest?.call('leave', {});
          guest = guest === undefined ? await team.join(`guest${at}`, ada) : undefined;
        },
        resolve: () => device.call('setBucket', { bucket, resolution: to % 2 === 0 ? 'lww' : 'siblings' }),
        evict: () => team.run(Promise.all(caches.map(({ scan }) => scan('Other')))),
      };
      await unlessRefused(changes[kind]());
      // These scans fill the caches while the change spreads.
      for (const { scan } of caches) await team.run(scan());
      await team.pass(12_000);
      const fresh = await team.run(freshScan(ada));
      for (const { cache, scan } of caches) {
        assert.deepEqual(await team.run(scan()), fresh.rows, `step ${at}: ${kind}`);
        const page = (await team.run(cache.listing({ bucket }, after)))?.(after, 1_000);
        if (page === undefined) continue;
        proofs += 1;
        assert.deepEqual(
          { ...page, entries: page.entries.map((entry) => ({ ...entry, cached: undefined })) },
          fresh.page,
        );
        assert.deepEqual((await ada.call('rows', { bucket, after })).rows, fresh.rows);
      }
    }
    assert.ok(proofs > 0);
  });
