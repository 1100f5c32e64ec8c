// @tier full: starts many processes, waits for real timeouts or searches many inputs
/** Exports and imports files that are cut by content, with real members that are each a team of one. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { afterEach, test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { openStoredRecords } from '../../../../../main/exchange/backup/stored-records.ts';
import type { ImportReport } from '../../../../../main/contract/index.ts';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';
import { startMember, type Member } from '../../../../../main/server/member/member.ts';
import { ask, removeDir, socketOf, temporaryDir, type Answer } from '../../../../cluster/harness/member-harness.ts';
import { collectorAt } from '../../data/files/collector-at.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';

await useInlineWorkers();

const HOUR_MS = 3_600_000;
const KEY = '/v1/buckets/films/keys/lift.mkv';
const FILM = randomBytes(4_000_000);
const EDITED = Buffer.concat([FILM, randomBytes(1_000)]);
const ARGS = ['--create-team', 'T', '--partitions', '4', '--no-mdns', '--no-dht', '--listen', '/ip4/127.0.0.1/tcp/0'];

class Desk {
  readonly dir: string;
  readonly member: Member;
  #stopping: Promise<void> | undefined;

  constructor(dir: string, member: Member) {
    this.dir = dir;
    this.member = member;
  }

  stop(): Promise<void> {
    return (this.#stopping ??= this.member.stop());
  }

  http(method: string, path: string, body?: string | Uint8Array, headers = {}): Promise<Answer> {
    return ask(socketOf(this.dir), method, path, { headers, ...(body !== undefined && { body }) });
  }

  async replace(body: string | Uint8Array): Promise<void> {
    const { context } = (await this.http('GET', KEY, undefined, { accept: 'application/json' })).json();
    const written = await this.http('PUT', KEY, body, { 'x-causal-context': context || undefined });
    assert.equal(written.status, 200, written.text);
  }

  /** Replaces the file until no retained version has it. */
  async forgetFile(): Promise<void> {
    await this.http('PUT', '/v1/buckets/films', '{"historyVersions":0}');
    for (const note of ['short', 'shorter']) await this.replace(note);
  }

  async export(): Promise<string> {
    return (await this.http('GET', '/v1/export')).text;
  }

  async import(backup: string | Uint8Array, query = ''): Promise<ImportReport> {
    return (await this.http('POST', `/v1/import${query}`, backup, { 'content-type': 'application/x-ndjson' })).json();
  }

  async keys(prefix: string): Promise<readonly string[]> {
    return (await this.member.dispatch.session().files.parts.list(prefix)).entries.map(({ key }) => key);
  }

  async sweep(laterMs: number): Promise<void> {
    const { dispatch, ready } = this.member;
    const wallMs = (): number => Date.now() + laterMs;
    const collector = collectorAt(wallMs, {
      engine: dispatch.engine(),
      parts: dispatch.session().files.parts,
      self: ready.memberId,
    });
    await collector.sweep();
  }

  async collect(): Promise<void> {
    for (const laterMs of [0, 2 * HOUR_MS]) await this.sweep(laterMs);
  }

  async assertHas(bytes: Buffer, path = KEY): Promise<void> {
    const read = await this.http('GET', path);
    assert.ok(read.bytes.equals(bytes), `${read.status}, ${read.bytes.length} bytes`);
  }
}

const desks: Desk[] = [];
afterEach(async () => {
  for (const desk of desks.splice(0)) {
    await desk.stop();
    await removeDir(desk.dir);
  }
});

async function newDesk(): Promise<Desk> {
  const dir = await temporaryDir();
  const member = await startMember(parseStartOptions(['--data-dir', dir, ...ARGS], {}), () => undefined, {
    passphrase: () => Promise.reject(new Error('none is needed')),
    keychain: undefined,
  });
  const desk = new Desk(dir, member);
  desks.push(desk);
  return desk;
}

async function withFilm(): Promise<{ readonly desk: Desk; readonly backup: string }> {
  const desk = await newDesk();
  await desk.replace(FILM);
  await desk.replace(EDITED);
  return { desk, backup: await desk.export() };
}

const outcomeOf = ({ written, present, failed }: ImportReport): unknown => ({ written, present, failed });
const WRITTEN = { written: 1, present: 0, failed: [] };
const PRESENT = { written: 0, present: 1, failed: [] };

test('an import into the same team stores nothing new, and repairs a lost part', async () => {
  const { desk, backup } = await withFilm();
  const before = await desk.keys('chunk');
  await desk.member.dispatch.session().files.parts.remove(before.filter((key) => backup.includes(key)).slice(0, 1));
  assert.deepEqual(outcomeOf(await desk.import(backup)), PRESENT);
  assert.deepEqual(outcomeOf(await desk.import(backup)), PRESENT);
  assert.deepEqual(await desk.keys('chunk'), before);
  await desk.assertHas(EDITED);
});

test('a new team gets the file once, and its export matches the original', async () => {
  const { desk, backup } = await withFilm();
  const other = await newDesk();
  assert.deepEqual(outcomeOf(await other.import(backup, '?dryRun=true')), WRITTEN);
  assert.deepEqual(await other.keys('chunk'), []);
  assert.deepEqual(outcomeOf(await other.import(backup)), WRITTEN);
  const stored = await other.keys('chunk');
  assert.deepEqual(outcomeOf(await other.import(backup)), PRESENT);
  await other.collect();
  assert.deepEqual(await other.keys('chunk'), stored);
  await other.assertHas(EDITED);
  await desk.import(await other.export());
  await desk.assertHas(EDITED);
});

test('siblings export and import each shared part once', async () => {
  const desk = await newDesk();
  for (const bytes of [FILM, EDITED]) await desk.http('PUT', KEY, bytes, { 'idempotency-key': `of-${bytes.length}` });
  const parts = await desk.keys('chunk/');
  const backup = await desk.export();
  assert.ok(backup.length < 2 * FILM.length);
  assert.deepEqual(backup.match(/chunk\/[^"]+/g)?.toSorted(), parts);
  const other = await newDesk();
  assert.deepEqual(outcomeOf(await other.import(backup)), { ...WRITTEN, written: 2 });
  assert.deepEqual(outcomeOf(await other.import(backup)), { ...PRESENT, present: 2 });
  assert.equal((await other.keys('chunk/')).length, parts.length);
});

test('parts that a collector may be deleting come back under other keys', async () => {
  const { desk, backup } = await withFilm();
  const doomed = await desk.keys('chunk/');
  await desk.forgetFile();
  await desk.sweep(0);
  assert.deepEqual((await desk.import(backup, '?bringBack=true')).broughtBack, 1);
  // A collector that knows nothing of the import now deletes what was noted as unused.
  await desk.member.dispatch.session().files.parts.remove(doomed);
  await desk.collect();
  await desk.assertHas(EDITED);
  assert.deepEqual((await desk.import(backup, '?bringBack=true')).broughtBack, 0);
});

test('a collected file comes back on request; otherwise its parts are freed again', async () => {
  const { desk, backup } = await withFilm();
  await desk.forgetFile();
  await desk.collect();
  assert.deepEqual(await desk.keys('chunk'), []);
  assert.equal((await desk.import(backup)).superseded, 1);
  await desk.collect();
  assert.deepEqual(await desk.keys('chunk'), []);
  await desk.import(backup.slice(0, backup.lastIndexOf('{"bucket":"films"')));
  await desk.collect();
  assert.deepEqual(await desk.keys('chunk'), [], 'the backup was cut off before the manifest');
  await desk.import(backup, '?bringBack=true');
  await desk.assertHas(EDITED);
});

test('a store that is read without its member has the whole file', async () => {
  const { desk } = await withFilm();
  await desk.stop();
  const records = (await openStoredRecords(desk.dir)) ?? assert.fail('no store');
  const backup = await text(Readable.from(records.lines)).finally(records.close);
  assert.doesNotMatch(backup, /ringleaf-level/);
  const other = await newDesk();
  assert.deepEqual(outcomeOf(await other.import(backup)), WRITTEN);
  await other.collect();
  await other.assertHas(EDITED);
});

test('a damaged part fails its line and its file', async () => {
  const { backup } = await withFilm();
  const other = await newDesk();
  const { written, failed } = await other.import(backup.replace(/(chunk\/.*?"value":")..../, '$1AAAA'));
  assert.deepEqual([written, failed.map(({ error }) => error.code)], [0, ['BAD_REQUEST', 'NOT_FOUND']]);
});

test('an export of release 8983cfe2 is imported', async () => {
  const backup = gunzipSync(await readFile(new URL('../../../../fixtures/export-8983cfe2.jsonl.gz', import.meta.url)));
  const desk = await newDesk();
  assert.deepEqual(outcomeOf(await desk.import(backup)), { ...WRITTEN, written: 2 });
  await desk.assertHas(Buffer.alloc(1_200_000, Buffer.from([255, 1, 2])), '/v1/buckets/old/keys/film.bin');
});
