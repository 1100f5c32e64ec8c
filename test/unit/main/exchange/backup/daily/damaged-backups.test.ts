// @tier full: starts many processes, waits for real timeouts or searches many inputs
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { promisify } from 'node:util';
import { socketPath } from '../../../../../../main/base/device/data-dir-name.ts';
import { parseStartOptions } from '../../../../../../main/base/device/options.ts';
import type { ImportReport } from '../../../../../../main/contract/index.ts';
import { startMember } from '../../../../../../main/server/member/member.ts';
import { ask, removeDir, temporaryDir } from '../../../../../cluster/harness/member-harness.ts';
import { useInlineWorkers } from '../../../../../members/use-inline-workers.ts';

await useInlineWorkers();

const CLI = join(import.meta.dirname, '../../../../../../main/cli/index.ts');
const ARGS = ['--create-team', 'Orchard', '--partitions', '4', '--no-mdns', '--no-dht'];
const NOTES = { a: 'apples', 'b "ü"': 'quinces', c: 'cherries' };

async function newTeam(context: TestContext) {
  const dataDir = await temporaryDir();
  const options = parseStartOptions([...ARGS, '--listen', '/ip4/127.0.0.1/tcp/0', '--data-dir', dataDir], {});
  const member = await startMember(options, () => undefined, {
    passphrase: () => Promise.reject(new Error('none')),
    keychain: undefined,
  });
  context.after(() => member.stop().then(() => removeDir(dataDir)));
  const socket = socketPath(dataDir)!;
  const send = async (method: string, path: string, body: object) =>
    (
      await ask(socket, method, path, { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) })
    ).json();
  return {
    dataDir,
    send,
    put: (key: string, body: string | Buffer) =>
      ask(socket, 'PUT', `/v1/buckets/notes/keys/${encodeURIComponent(key)}`, { body }),
    keys: async () =>
      (await ask(socket, 'GET', '/v1/buckets/notes/keys')).json().keys.map(({ key }: { key: string }) => key),
    restore: (params: object): Promise<ImportReport> => send('POST', '/v1/backups/restore', params),
  };
}

async function backedUp(context: TestContext, values: Record<string, string | Buffer>, passphrase?: string) {
  const [old, fresh, dir] = [await newTeam(context), await newTeam(context), await temporaryDir()];
  context.after(() => removeDir(dir));
  for (const [key, value] of Object.entries(values)) await old.put(key, value);
  await old.send('PUT', '/v1/backups', { dir, passphrase, keep: 1 });
  const file: string = (await old.send('POST', '/v1/backups/run', {})).last.file;
  return { old, fresh, file };
}

const lostIn = ({ damage }: ImportReport) => damage?.first.map(({ key, reason }) => `${key}: ${reason}`);

test('a restore names the files whose contents are lost, and writes the rest', async (context) => {
  const { fresh, file } = await backedUp(context, {
    'film.mkv': randomBytes(1_200_000),
    'pic.png': randomBytes(50_000),
    z: 'z',
  });
  const text = await readFile(file, 'utf8');
  await writeFile(file, text.replace('"key":"z"', ''));
  assert.deepEqual(lostIn(await fresh.restore({ file, salvage: true, dryRun: true })), ['z: damaged']);
  await writeFile(file, text.replace(/^\{"storedAs":".*\n/m, ''));
  assert.deepEqual(lostIn(await fresh.restore({ file, salvage: true, dryRun: true })), ['film.mkv: contents']);

  await writeFile(file, text);
  for (const pattern of [/"storedAs":"(\w+)/, /"storedAs":\["(\w+)/]) {
    const name = pattern.exec(text)![1]!;
    await rm(join(dirname(file), 'contents', name.slice(0, 2), name));
  }
  const preview = await fresh.restore({ file, dryRun: true });
  assert.deepEqual(lostIn(preview), ['film.mkv: contents', 'pic.png: contents']);
  assert.deepEqual(preview.records, { count: 1, first: [{ bucket: 'notes', key: 'z', becomes: 'added' }] });
  assert.deepEqual([preview.failures, preview.failed[0]?.error.code], [1, 'INTERNAL']);
  assert.deepEqual((await fresh.restore({ file })).damage, preview.damage);
  assert.deepEqual(await fresh.keys(), ['z']);
});

test('a salvage names each altered or missing line, and imports none of them', async (context) => {
  const { old, fresh, file } = await backedUp(context, NOTES);
  const text = await readFile(file, 'utf8');
  for (const [damaged, lost] of [
    [text.replace('"key":"a"', '"key":"x"'), ['a']],
    [text.replace('apples', 'ap\nles'), ['a']],
    [text.replace(/(apples.*)\n/, '$1\0'), ['a', 'b "ü"']],
    [text.slice(0, text.indexOf('quinces')), ['b "ü"', 'c']],
    [text.replace('quinces', 'quiches'), ['b "ü"']],
  ] as const) {
    await writeFile(file, damaged);
    const report = await fresh.restore({ file, salvage: true, dryRun: true });
    assert.deepEqual(report.damage, {
      count: lost.length,
      first: lost.map((key) => ({ bucket: 'notes', key, reason: 'damaged' })),
    });
    assert.equal(report.written, 3 - lost.length);
  }
  assert.match((await fresh.send('POST', '/v1/backups/restore', { file })).message, /--salvage/);
  await assert.rejects(
    promisify(execFile)(process.execPath, [CLI, 'import', file, '--salvage', '--data-dir', fresh.dataDir]),
    { code: 1, stdout: /^lost: notes\/.*ü.* \(damaged in the backup\)$/m },
  );
  assert.deepEqual(await fresh.keys(), ['a', 'c']);

  await old.send('POST', '/v1/backups/run', {});
  assert.equal((await readdir(join(dirname(file), 'index'))).length, 3, 'thinning removes the index too');
});

test('a salvage without checksums says that the rest is unverified', async (context) => {
  const { fresh, file } = await backedUp(context, NOTES);
  const receipt = join(dirname(file), 'index', basename(file, 'l'));
  await writeFile(receipt, (await readFile(receipt, 'utf8')).replace(/,"linesSha256":"\w+"/, ''));
  await rm(receipt.replace(/json$/, 'lines'));
  await writeFile(file, (await readFile(file, 'utf8')).replace('quinces', '\0\0\0'));
  const report = await fresh.restore({ file, salvage: true });
  assert.deepEqual([lostIn(report), report.damage?.unverified], [['b "ü": damaged'], true]);
  assert.deepEqual(await fresh.keys(), ['a', 'c']);
});

test('a salvage continues behind a damaged block of an encrypted backup', async (context) => {
  const passphrase = 'long enough';
  const { fresh, file } = await backedUp(
    context,
    { a: 'apples', b: 'quince '.repeat(30_000), c: 'cherries' },
    passphrase,
  );
  await writeFile(file, (await readFile(file)).fill(0, 100_000, 100_100));
  assert.deepEqual(lostIn(await fresh.restore({ file, passphrase, salvage: true })), ['b: damaged']);
  assert.deepEqual(await fresh.keys(), ['a', 'c']);
});
