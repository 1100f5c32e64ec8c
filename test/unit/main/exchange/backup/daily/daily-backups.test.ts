// @tier full: starts many processes, waits for real timeouts or searches many inputs
/** Daily backups with real members that are each a team of one. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import files, { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { promisify } from 'node:util';
import { Decrypter } from 'age-encryption';
import { DailyBackups } from '../../../../../../main/exchange/backup/daily/daily-backups.ts';
import type { BackupState, ImportReport, LastBackup } from '../../../../../../main/contract/index.ts';
import { parseStartOptions } from '../../../../../../main/base/device/options.ts';
import type { Engine } from '../../../../../../main/base/engine/engine.ts';
import { systemClock } from '../../../../../../main/base/runtime/clock.ts';
import { startMember } from '../../../../../../main/server/member/member.ts';
import { ask, removeDir, socketOf, temporaryDir } from '../../../../../cluster/harness/member-harness.ts';
import { testScope } from '../../../../../virtual-time.ts';
import { useInlineWorkers } from '../../../../../members/use-inline-workers.ts';

await useInlineWorkers();

const DAY_MS = 86_400_000;
const CLI = join(import.meta.dirname, '../../../../../../main/cli/index.ts');
const FILM_KEY = '/v1/buckets/films/keys/lift.mkv';
const NOTE_KEY = '/v1/buckets/notes/keys/Plan.md';
const LAMP_KEY = '/v1/buckets/stock/keys/lamp';
const FILM = randomBytes(3_000_000);
const PASSPHRASE = 'größer als acht';
const JSON_TYPE = { 'content-type': 'application/json' };
const ARGS = ['--create-team', 'Orchard', '--partitions', '4', '--no-mdns', '--no-dht'];

async function folder(context: TestContext): Promise<string> {
  const dir = await temporaryDir();
  context.after(() => removeDir(dir));
  return dir;
}

async function newTeam(context: TestContext) {
  const dataDir = await temporaryDir();
  const options = parseStartOptions([...ARGS, '--listen', '/ip4/127.0.0.1/tcp/0', '--data-dir', dataDir], {});
  const member = await startMember(options, () => undefined, {
    passphrase: () => Promise.reject(new Error('none')),
    keychain: undefined,
  });
  context.after(() => member.stop().then(() => removeDir(dataDir)));
  const http = (method: string, path: string, body?: string | Uint8Array, headers = {}) =>
    ask(socketOf(dataDir), method, path, { headers, ...(body !== undefined && { body }) });
  const send = (method: string, path: string, body: object) => http(method, path, JSON.stringify(body), JSON_TYPE);
  const run = async (): Promise<BackupState> => (await http('POST', '/v1/backups/run')).json();
  const backUp = async (): Promise<LastBackup> => {
    const { last, error } = await run();
    assert.equal(error, undefined);
    assert.ok(last?.verified);
    return last;
  };
  const cli = (words: readonly string[], passphrase = '') =>
    promisify(execFile)(process.execPath, [CLI, ...words, '--data-dir', dataDir], {
      env: { ...process.env, RINGLEAF_BACKUP_PASSPHRASE: passphrase },
    });
  return { dataDir, member, http, send, run, backUp, cli };
}

/** A team with a note that backs up into a new folder. */
async function backedUp(context: TestContext, choice = {}) {
  const [team, dir] = [await newTeam(context), await folder(context)];
  await team.http('PUT', NOTE_KEY, '# Prune the quinces');
  const answer = await team.send('PUT', '/v1/backups', { dir, ...choice });
  assert.equal(answer.status, 200, answer.text);
  return { ...team, dir };
}

async function filesIn(dir: string): Promise<readonly string[]> {
  const entries = await readdir(dir, { recursive: true, withFileTypes: true });
  return entries.flatMap((one) => (one.isFile() ? [join(one.parentPath, one.name)] : [])).sort();
}

const partsOf = ({ file }: LastBackup): Promise<readonly string[]> => filesIn(join(dirname(file), 'contents'));

for (const passphrase of [undefined, PASSPHRASE])
  test(`a backup ${passphrase ? 'with' : 'without'} a passphrase restores into a new team`, async (context) => {
    const old = await backedUp(context, { passphrase });
    await old.http('PUT', FILM_KEY, FILM);
    await old.send('PUT', '/v1/buckets/stock/columns', { columns: [{ field: 'n', label: 'In stock', kind: 'count' }] });
    await old.send('PUT', LAMP_KEY, { n: 10 });
    await old.send('PATCH', LAMP_KEY, { add: { n: -3 } });
    const { file, complete } = await old.backUp();
    assert.equal(complete, true);
    const columns = (await old.http('GET', '/v1/buckets/stock/columns')).json().columns;
    await old.member.stop();

    const fresh = await newTeam(context);
    const listed = (await fresh.http('GET', `/v1/backups/list?dir=${encodeURIComponent(old.dir)}`)).json().backups;
    assert.deepEqual([listed.length, listed[0].file, listed[0].encrypted], [1, file, passphrase !== undefined]);
    await fresh.cli(['import', file], passphrase);
    assert.equal((await fresh.http('GET', NOTE_KEY)).text, '# Prune the quinces');
    assert.ok((await fresh.http('GET', FILM_KEY)).bytes.equals(FILM));
    assert.deepEqual((await fresh.http('GET', '/v1/buckets/stock/columns')).json().columns, columns);
    assert.equal(columns[0].kind, 'count');
    await fresh.send('PATCH', LAMP_KEY, { add: { n: 1 } });
    assert.equal((await fresh.http('GET', LAMP_KEY)).json().n, 8);
  });

test('a backup is an ordinary export, unless it names stored contents', async (context) => {
  const team = await backedUp(context);
  assert.equal(await readFile((await team.backUp()).file, 'utf8'), (await team.http('GET', '/v1/export')).text);
  await team.http('PUT', FILM_KEY, FILM);
  const lines = await readFile((await team.backUp()).file);
  const report = await team.http('POST', '/v1/import?dryRun=true', lines, { 'content-type': 'application/x-ndjson' });
  assert.match(report.json().failed[0].error.message, /in the backup folder/);
});

test('contents are stored once, repaired, and removed with the last backup that names them', async (context) => {
  const team = await backedUp(context, { keep: 2 });
  await team.http('PUT', FILM_KEY, FILM);
  const first = await team.backUp();
  const parts = await partsOf(first);
  assert.ok(first.bytes < 20_000 && parts.length > 1);
  const [part = ''] = parts;
  const bytes = await readFile(part);
  await writeFile(part, Buffer.from(bytes).fill(0, 100, 200));
  const restore = await team.send('POST', '/v1/backups/restore', { file: first.file, dryRun: true });
  assert.match(restore.json().failed[0].error.message, /damaged/);
  await team.http('PUT', '/v1/buckets/films/keys/copy.mkv', FILM);
  assert.deepEqual(await partsOf(await team.backUp()), parts);
  assert.ok((await readFile(part)).equals(bytes));

  for (const key of [FILM_KEY, '/v1/buckets/films/keys/copy.mkv']) {
    const { context: seen } = (await team.http('GET', key, undefined, { accept: 'application/json' })).json();
    await team.http('DELETE', key, undefined, { 'x-causal-context': seen });
  }
  await writeFile(join(dirname(first.file), 'index', basename(first.file).replace('.jsonl', '.contents')), '');
  assert.deepEqual(await partsOf(await team.backUp()), parts, 'the first backup names them, whatever its list says');
  await team.send('PUT', '/v1/backups', { keep: 1 });
  assert.deepEqual(await partsOf(await team.backUp()), []);
});

test('a missing drive is reported everywhere, and no folder is created', async (context) => {
  const team = await backedUp(context);
  const last = await team.backUp();
  const unplugged = join(await folder(context), 'drive');
  await rename(team.dir, unplugged);
  assert.equal((await team.run()).error?.code, 'NOT_FOUND');
  assert.equal((await team.send('PUT', '/v1/backups', { dir: team.dir })).status, 400);
  await mkdir(team.dir);
  await team.send('PUT', '/v1/backups', { keep: 5 });
  assert.deepEqual((await team.run()).last, last);
  assert.deepEqual(await readdir(team.dir), []);
  assert.match((await team.http('GET', '/v1/status')).json().warnings.join(), /Backup failed.*Connect the drive/);
  assert.match((await team.http('GET', '/v1/doctor')).text, /"id":"backups"/);
  assert.match((await team.http('GET', '/metrics')).text, /^ringleaf_backup_problem 1$/m);
  await assert.rejects(team.cli(['backups', 'run']), { code: 4 });

  await rm(team.dir, { recursive: true });
  await rename(unplugged, team.dir);
  await team.backUp();
  assert.deepEqual((await team.http('GET', '/v1/status')).json().warnings, []);
});

test('a full disk leaves the folder as it was', async (context) => {
  const team = await backedUp(context, { keep: 1 });
  const last = await team.backUp();
  const before = await filesIn(team.dir);
  await team.http('PUT', FILM_KEY, FILM);
  const write = files.writeFile;
  let writes = 0;
  context.mock.method(files, 'writeFile', async (...args: Parameters<typeof write>) => {
    await write(...args);
    if (String(args[0]).startsWith(team.dir) && (writes += 1) > 1) throw Object.assign(new Error(), { code: 'ENOSPC' });
  });
  syncBuiltinESMExports();
  const state = await team.run();
  context.mock.restoreAll();
  syncBuiltinESMExports();
  assert.match(state.error?.message ?? '', /is full/);
  assert.deepEqual([state.last, await filesIn(team.dir)], [last, before]);
});

test('thinning removes nothing of other people, devices or teams', async (context) => {
  const team = await backedUp(context, { keep: 1 });
  const other = await newTeam(context);
  await other.send('PUT', '/v1/backups', { dir: team.dir });
  const { file } = await team.backUp();
  const foreign = [
    join(team.dir, basename(file)),
    join(dirname(file), 'ringleaf-2020-01-01-0000.jsonl'),
    `${file}.copy`,
  ];
  for (const path of foreign) await writeFile(path, '');
  foreign.push((await other.backUp()).file);
  const newest = await team.backUp();
  const left = await filesIn(team.dir);
  assert.deepEqual(
    [file, newest.file, ...foreign].filter((path) => !left.includes(path)),
    [file],
  );
});

test('an encrypted set reveals nothing, and opens as age files with the passphrase', async (context) => {
  const team = await backedUp(context, { passphrase: 'the first one' });
  await team.http('PUT', FILM_KEY, FILM);
  const { file } = await team.backUp();
  await team.send('PUT', '/v1/backups', { passphrase: PASSPHRASE });
  await rm(join(dirname(file), 'key.age'));
  await team.backUp();
  const exported = (await team.http('GET', '/v1/export')).text;
  const hash = Buffer.from(/"key":"(?:chunk|part)[^"]*\/([\w-]{43})"/.exec(exported)?.[1] ?? '', 'base64url');
  for (const path of await filesIn(team.dir)) {
    const all = Buffer.concat([Buffer.from(path), await readFile(path)]);
    for (const secret of ['quinces', 'Orchard', 'lift.mkv', hash.toString('hex'), FILM.subarray(0, 32)])
      assert.ok(!all.includes(secret), path);
  }
  assert.ok(!(await readFile(join(team.dataDir, 'backups.json'))).includes(PASSPHRASE));
  const restore = async (passphrase?: string): Promise<string> =>
    (await team.send('POST', '/v1/backups/restore', { file, passphrase })).json().message;
  assert.match(await restore('the first one'), /Incorrect passphrase/);
  assert.match(await restore(), /Enter its passphrase/);

  const [ofKey, ofBackup] = [new Decrypter(), new Decrypter()];
  ofKey.addPassphrase(PASSPHRASE);
  ofBackup.addIdentity((await ofKey.decrypt(await readFile(join(dirname(file), 'key.age')), 'text')).trim());
  assert.match(await ofBackup.decrypt(await readFile(file), 'text'), /quinces/);
});

test('a backup that was changed is not restored, and bad settings are refused', async (context) => {
  const team = await backedUp(context);
  const { file } = await team.backUp();
  await writeFile(file, (await readFile(file, 'utf8')).replace('quinces', 'quiches'));
  assert.match((await team.send('POST', '/v1/backups/restore', { file })).json().message, /damaged/);
  for (const bad of [{ dir: 'backups' }, { dir: team.dataDir }, { dir: file }, { keep: 0 }, { passphrase: 'short' }])
    assert.equal((await team.send('PUT', '/v1/backups', bad)).status, 400, JSON.stringify(bad));
  assert.equal((await team.http('DELETE', '/v1/backups')).json().dir, null);
  assert.equal((await team.http('POST', '/v1/backups/run')).status, 400);
});

test('a restarted member catches up, and marks a backup without the other devices', async (context) => {
  const { member } = await newTeam(context);
  const [dataDir, dir] = [await folder(context), await folder(context)];
  const real = member.dispatch.engine();
  const world = { wallMs: Date.now(), isAlone: false, teamId: 'T' };
  const execute: Engine['execute'] = async (command) => {
    const outcome = await real.execute(command);
    return world.isAlone && outcome.kind === 'buckets' ? { ...outcome, isMaybeStale: true } : outcome;
  };
  const start = async (): Promise<DailyBackups> => {
    const scope = testScope({ ...systemClock, wallMs: () => world.wallMs, nowMs: () => 0 });
    const backups = new DailyBackups(scope, {
      dataDir,
      team: () => ({ id: world.teamId, name: 'T', memberId: 'm', deviceName: 'Desk', engine: { ...real, execute } }),
    });
    context.after(() => scope.stop());
    await backups.resume();
    return backups;
  };
  const first = await start();
  await first.configure({ dir, keep: 1 });
  await first.check();
  const { last } = first.state();
  assert.equal(last?.complete, true);

  const second = await start();
  await second.check();
  assert.deepEqual(second.state().last, last);
  Object.assign(world, { wallMs: world.wallMs + 5 * DAY_MS, isAlone: true });
  await second.check();
  assert.equal(second.summary()?.problem, 'old', 'the first check after sleep waits for the network');
  await second.check();
  assert.deepEqual([second.state().last?.complete, second.summary()?.problem], [false, undefined]);
  assert.ok((await filesIn(dir)).includes(last.file));

  world.teamId = 'another';
  assert.deepEqual([second.state().last, second.summary()?.problem], [null, 'failed']);
});

for (const passphrase of [undefined, PASSPHRASE])
  test(`a picture is stored once, ${passphrase ? 'with' : 'without'} a passphrase`, async (context) => {
    const old = await backedUp(context, { passphrase });
    const key = '/v1/buckets/notes/keys/Gr%C3%BCn%22.png';
    const pictures = [randomBytes(1024 * 1024), randomBytes(100_000), randomBytes(100)];
    for (const picture of pictures) await old.http('PUT', key, picture, { 'content-type': 'image/png' });
    const first = await old.backUp();
    const second = await old.backUp();
    assert.ok(first.bytes + second.bytes < 10_000);
    assert.equal((await partsOf(second)).length, 2);

    const fresh = await newTeam(context);
    await fresh.cli(['import', first.file], passphrase);
    const valuesAt = async ({ http }: typeof fresh): Promise<readonly string[]> => {
      const { siblings } = (await http('GET', key, undefined, { accept: 'application/json' })).json();
      return siblings.map(({ value, contentType }: Record<string, string>) => `${contentType} ${value}`).sort();
    };
    assert.equal((await valuesAt(fresh)).length, 3);
    assert.deepEqual(await valuesAt(fresh), await valuesAt(old));
  });

test('a stored picture is repaired, and stays while a backup names it; notes stay in the lines', async (context) => {
  const team = await backedUp(context, { keep: 2 });
  const key = '/v1/buckets/notes/keys/quince.png';
  await team.http('PUT', '/v1/buckets/notes/keys/Long.md', 'Quince jelly. '.repeat(10_000));
  await team.http('PUT', key, randomBytes(100_000));
  const first = await team.backUp();
  const [part = '', ...others] = await partsOf(first);
  assert.deepEqual(others, []);
  const lines = await readFile(first.file);
  const plain = await team.http('POST', '/v1/import?dryRun=true', lines, { 'content-type': 'application/x-ndjson' });
  assert.match(plain.json().failed[0].error.message, /in the backup folder/);

  const restore = async (): Promise<ImportReport> =>
    (await team.send('POST', '/v1/backups/restore', { file: first.file, dryRun: true })).json();
  await writeFile(part, 'damaged');
  const { present, failures } = await restore();
  assert.deepEqual([present, failures], [2, 1]);
  await team.backUp();
  const { context: seen } = (await team.http('GET', key, undefined, { accept: 'application/json' })).json();
  await team.http('DELETE', key, undefined, { 'x-causal-context': seen });
  await rm(join(dirname(first.file), 'index', basename(first.file).replace('.jsonl', '.contents')));
  await team.backUp();
  assert.equal((await restore()).failures, 0);
  await team.send('PUT', '/v1/backups', { keep: 1 });
  assert.deepEqual(await partsOf(await team.backUp()), []);
});

test('setup creates a new folder inside an existing one', async (context) => {
  const [team, drive] = [await newTeam(context), await folder(context)];
  for (const dir of [join(drive, 'unplugged', 'Backups'), join(team.dataDir, 'Backups')]) {
    assert.equal((await team.send('PUT', '/v1/backups', { dir })).status, 400);
    assert.ok(!existsSync(dir));
  }
  assert.equal((await team.send('PUT', '/v1/backups', { dir: join(drive, 'Backups') })).status, 200);
  assert.equal(dirname(dirname((await team.backUp()).file)), join(drive, 'Backups'));
});

test('the list of backups begins with the last one, also after a wrong clock', async (context) => {
  const team = await backedUp(context);
  const other = await newTeam(context);
  await other.send('PUT', '/v1/backups', { dir: team.dir });
  const { file: wrong } = await team.backUp();
  const receipt = join(dirname(wrong), 'index', basename(wrong, 'l'));
  await writeFile(receipt, (await readFile(receipt, 'utf8')).replace(/"at":"\d{4}/, '"at":"2400'));
  const later = [(await team.backUp()).file, (await other.backUp()).file, (await team.backUp()).file];
  const { backups } = (await team.http('GET', '/v1/backups/list')).json();
  assert.deepEqual(
    backups.map(({ file }: LastBackup) => file),
    [wrong, ...later].toReversed(),
  );
});
