// @tier full: starts many processes, waits for real timeouts or searches many inputs
/** Operations on many keys form batches. The tests count the requests that the engine of a real member receives. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { after, test } from 'node:test';
import { exportLines } from '../../../../../main/exchange/backup/transfer-export.ts';
import { importLines } from '../../../../../main/exchange/backup/transfer-import.ts';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import {
  GROUP_BYTES,
  GROUP_KEYS,
  groupsOf,
  UNSIZED_BYTES,
  UNSIZED_KEYS,
} from '../../../../../main/base/engine/groups.ts';
import { startMember } from '../../../../../main/server/member/member.ts';
import { realParts } from '../../../../../main/server/member/parts.ts';
import { exportTable, importSheet, type SheetImport } from '../../../../../main/exchange/sheets/index.ts';
import { isKeyCommand, type Command } from '../../../../../p2p/index.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';

const MEBIBYTE = 1024 * 1024;
const KEYS = Array.from({ length: 300 }, (_, at) => `rows/${String(at).padStart(3, '0')}`);
/** Without batches, each key makes at least one request. */
const REQUESTS_MAX = KEYS.length / 3;

/** The key commands of each request since `requestsOf` began. */
let requests: Command[][] = [];
/** The batches of this event loop turn. The driver collects them in the same way. */
const open = new Map<symbol, Command[]>();

function count(command: Command): void {
  // A scan is one request for all its keys.
  if (command.kind === 'scan') requests.push(command.entries.map(() => command));
  if (!isKeyCommand(command)) return;
  const { batch = Symbol('single') } = command;
  if (open.size === 0) setImmediate(() => open.clear());
  const commands = open.get(batch) ?? [];
  if (commands.push(command) === 1) requests.push(commands);
  open.set(batch, commands);
}

const openMembership: typeof realParts.openMembership = async (init) => {
  const membership = await realParts.openMembership(init);
  const execute: Engine['execute'] = (command) => (count(command), membership.engine.execute(command));
  return { ...membership, engine: { ...membership.engine, execute } };
};
const dataDir = mkdtempSync(join(tmpdir(), 'ringleaf-many-keys-'));
const args = '--listen /ip4/127.0.0.1/tcp/0 --no-mdns --no-dht --create-team Shop --partitions 8'.split(' ');
const member = await startMember(
  parseStartOptions(['--data-dir', dataDir, ...args], {}),
  () => undefined,
  { passphrase: () => Promise.reject(new Error('asked')), keychain: undefined },
  { ...realParts, openMembership },
);
const { call } = member.dispatch;
const engine = member.dispatch.engine();
after(async () => {
  await member.stop();
  rmSync(dataDir, { recursive: true, force: true });
});

async function requestsOf(operation: () => Promise<void>): Promise<readonly (readonly Command[])[]> {
  requests = [];
  await operation();
  return requests;
}

async function assertBatched(operation: () => Promise<void>, most = REQUESTS_MAX): Promise<void> {
  const made = await requestsOf(operation);
  assert.ok(made.flat().length >= KEYS.length && made.length <= most, `too many requests: ${made.length}`);
}

async function fill(bucket: string, keys = KEYS, value: unknown = { count: 1 }): Promise<void> {
  const lines = keys.map((key) => Buffer.from(`${JSON.stringify({ bucket, key, value })}\n`));
  const { written } = await importLines(engine, Readable.from([Buffer.concat(lines)]), { dryRun: false });
  assert.equal(written, keys.length);
}

async function importCsv(bucket: string, count: number, options: Partial<SheetImport> = {}): Promise<number> {
  const file = Buffer.from(['key,count', ...KEYS.map((key) => `${key},${count}`)].join('\n'));
  const request = { bucket, contentType: 'text/csv', dryRun: false, onConflict: 'overwrite' } as const;
  return (await importSheet(engine, file, { ...request, ...options })).written;
}

async function finished(started: Promise<{ readonly id: string }>): Promise<string> {
  const { id } = await started;
  assert.equal((await call('awaitJob', { id })).done, KEYS.length);
  return id;
}

async function linesOf(bucket: string): Promise<number> {
  let keys = 0;
  for await (const { kind } of exportLines(engine, bucket)) keys += Number(kind === 'key');
  return keys;
}

test('a backup is imported and exported in batches', async () => {
  await assertBatched(() => fill('lines'));
  await assertBatched(async () => assert.equal(await linesOf('lines'), KEYS.length));
});

test('a table is imported and exported in batches, and its new keys are not read', async () => {
  const made = await requestsOf(async () => assert.equal(await importCsv('table', 1), KEYS.length));
  const ofRows = made.filter(([first]) => first !== undefined && 'bucket' in first && first.bucket === 'table');
  assert.deepEqual(
    ofRows.map((commands) => commands.filter(({ kind }) => kind === 'put').length),
    [GROUP_KEYS, GROUP_KEYS, KEYS.length - 2 * GROUP_KEYS],
  );
  await assertBatched(async () => assert.equal(await importCsv('table', 2), KEYS.length));
  assert.equal((await call('conflicts', {})).conflicts.length, 0);
  await assertBatched(async () => assert.equal([...(await exportTable(engine, 'table')).rows].length, KEYS.length + 1));
});

test('a stopped import ends with its running group', async () => {
  const stop = new AbortController();
  const onTally = ({ done }: { done: number }): void => void (done > 0 && stop.abort());
  await assert.rejects(importCsv('stopped', 1, { signal: stop.signal, onTally }), { name: 'AbortError' });
  assert.equal((await call('keys', { bucket: 'stopped', limit: 1_000 })).keys.length, GROUP_KEYS);
});

test('a group is bounded by keys and by bytes', () => {
  const sizesOf = (bytes: readonly number[]) => [...groupsOf(bytes, (one) => one)].map(({ length }) => length);
  assert.deepEqual(sizesOf(Array<number>(GROUP_KEYS + 1).fill(0)), [GROUP_KEYS, 1]);
  assert.deepEqual(sizesOf([GROUP_BYTES - 1, 1, 1, 2 * GROUP_BYTES, 1]), [2, 1, 1, 1]);
  assert.deepEqual(sizesOf([]), []);
});

test('an export reads large values in smaller groups, and so does an import over existing keys', async () => {
  await fill('large', KEYS.slice(0, 20), 'x'.repeat(MEBIBYTE));
  const largest = async (operation: () => Promise<unknown>): Promise<number> =>
    Math.max(...(await requestsOf(async () => void (await operation()))).map(({ length }) => length));
  assert.equal(await largest(() => linesOf('large')), GROUP_BYTES / MEBIBYTE);
  await fill('again');
  assert.equal(await largest(() => importCsv('again', 2)), UNSIZED_KEYS);
});

test('a restore runs in batches', async () => {
  await fill('restored');
  const at = Date.now();
  await soon(async () => assert.ok(Date.now() > at));
  await importCsv('restored', 2);
  await assertBatched(async () => {
    const { restored } = await call('restoreBucket', { bucket: 'restored', at: new Date(at).toISOString() });
    assert.equal(restored, KEYS.length);
  });
});

test('a folder is moved in batches', async () => {
  await fill('moved');
  const [from, to] = ['rows/', 'lines/'].map((key) => ({ bucket: 'moved', key }));
  await assertBatched(async () => void (await finished(call('startMove', { items: [{ from, to, folder: true }] }))));
});

test('a folder is deleted, undeleted and emptied from the Trash in batches', async () => {
  await fill('deleted');
  const items = [{ bucket: 'deleted', key: 'rows/', folder: true }];
  await assertBatched(async () => {
    const id = await finished(call('startDeletion', { items }));
    await finished(call('undoJob', { id }));
  });
  await finished(call('startDeletion', { items }));
  await assertBatched(async () =>
    assert.equal((await call('emptyTrash', { bucket: 'deleted' })).emptied.items, KEYS.length),
  );
});

test('rows, summaries and ids are read in batches', async () => {
  const bucket = 'shown';
  await fill(bucket);
  const parts = [...groupsOf(KEYS, () => UNSIZED_BYTES)];
  await assertBatched(async () =>
    assert.equal((await call('rows', { bucket, limit: 1_000 })).rows.length, KEYS.length),
  );
  await assertBatched(async () => {
    for (const keys of parts) assert.equal((await call('summaries', { bucket, keys })).summaries.length, keys.length);
  });
  await assertBatched(async () => {
    const { ids } = await call('recordIds', { bucket, keys: KEYS });
    const { records } = await call('resolveIds', { ids });
    assert.deepEqual(
      records.map((record) => record?.key),
      KEYS,
    );
  });
});
