/** Files in a team of one real member in this process, over HTTP and by its engine. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { request, type IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer, text } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import { exportLines } from '../../../../../main/exchange/backup/transfer-export.ts';
import { PART_BYTES } from '../../../../../main/base/formats/manifest.ts';
import { startMember, type Member } from '../../../../../main/server/member/member.ts';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';
import { PARTS_BUCKET } from '../../../../../p2p/index.ts';
import { collectorAt } from './collector-at.ts';
import { partsOf } from './manifests.ts';
import { ask, LAUNCHER, socketOf, until, type Answer } from '../../../../cluster/harness/member-harness.ts';

const BYTES = randomBytes(2 * PART_BYTES + 1_000);
const PARTS = partsOf(BYTES).length;
const HOUR_MS = 3_600_000;
const KEYS = '/v1/buckets/manuals/keys';

let dir: string;
let member: Member;
before(async () => {
  dir = await mkdtemp(join(tmpdir(), 'ringleaf-files-'));
  const argv = [
    '--data-dir',
    dir,
    '--name',
    'One',
    '--machine',
    'm1',
    '--create-team',
    'T',
    '--partitions',
    '4',
    '--no-mdns',
    '--no-dht',
    '--listen',
    '/ip4/127.0.0.1/tcp/0',
  ];
  member = await startMember(parseStartOptions(argv, {}), () => undefined, {
    passphrase: () => Promise.reject(new Error('none is needed')),
    keychain: undefined,
  });
});
after(async () => {
  await member?.stop();
  await rm(dir, { recursive: true, force: true });
});

async function ringleaf(
  args: readonly string[],
  input?: Uint8Array,
): Promise<{ readonly code: number | null; readonly out: Buffer; readonly err: string }> {
  const child = spawn(process.execPath, [LAUNCHER, ...args, '--data-dir', dir], { stdio: 'pipe' });
  child.stdin.end(input);
  const code = new Promise<number | null>((resolve) => child.once('close', resolve));
  const [out, err] = await Promise.all([buffer(child.stdout), text(child.stderr)]);
  return { code: await code, out, err };
}

type Headers = Readonly<Record<string, string>>;
const http = (method: string, path: string, headers: Headers = {}, body?: Uint8Array): Promise<Answer> =>
  ask(socketOf(dir), method, path, { headers, ...(body && { body }) });
const put = (key: string, body: Uint8Array, headers: Headers = {}): Promise<Answer> =>
  http('PUT', `${KEYS}/${key}`, { 'content-type': 'application/pdf', ...headers }, body);
const engine = () => member.dispatch.engine();

async function storedParts(): Promise<readonly string[]> {
  const listed = await engine().execute({ kind: 'list', bucket: PARTS_BUCKET, prefix: 'chunk/', limit: 1_000 });
  assert.ok(listed.kind === 'listed');
  return listed.entries.map(({ key }) => key);
}

/** Runs two sweeps, the second two hours later so that unused file parts are old enough to free. */
async function collect(laterMs = 0): Promise<void> {
  for (const passedMs of [0, 2 * HOUR_MS]) {
    const { memberId } = member.ready;
    const wallMs = (): number => Date.now() + laterMs + passedMs;
    const collector = collectorAt(wallMs, {
      engine: engine(),
      parts: member.dispatch.session().files.parts,
      self: memberId,
    });
    await collector.sweep();
  }
}

const restore = (body: Readable) =>
  member.dispatch.session().backupRestores.restore({ name: '', bringBack: false, fallback: false }, false, body);

test('a large body comes back with type, tag and length', async () => {
  const written = await put('lift.pdf', BYTES);
  assert.equal(written.status, 200, written.text);
  const read = await http('GET', `${KEYS}/lift.pdf`);
  assert.deepEqual(
    [read.status, read.headers['content-type'], read.headers['content-length'], read.headers['accept-ranges']],
    [200, 'application/pdf', `${BYTES.length}`, 'bytes'],
  );
  assert.ok(read.bytes.equals(BYTES));
  const head = await http('HEAD', `${KEYS}/lift.pdf`, { range: 'bytes=0-1' });
  assert.deepEqual(
    [head.status, head.headers['content-length'], head.headers.etag, head.bytes.length],
    [200, `${BYTES.length}`, read.headers.etag, 0],
  );
  const chunked = await put('chunked.pdf', BYTES, { 'transfer-encoding': 'chunked' });
  assert.equal(chunked.status, 200, chunked.text);
  assert.ok((await http('GET', `${KEYS}/chunked.pdf`)).bytes.equals(BYTES));
});

test('a rejected body of unknown size is drained', async () => {
  const sent = request({
    socketPath: socketOf(dir),
    method: 'PUT',
    path: `${KEYS}/refused`,
    headers: { 'content-type': `text/${'x'.repeat(400)}`, 'transfer-encoding': 'chunked' },
  });
  const answered = once(sent, 'response');
  sent.end(Buffer.alloc(8 * 1024 * 1024));
  const [answer] = (await answered) as [IncomingMessage];
  answer.resume();
  assert.equal(answer.statusCode, 400);
  await until('the whole body is consumed', () => Promise.resolve(sent.writableFinished));
});

test('ranges of files and of small values', async () => {
  await put('small.txt', Buffer.from('0123456789'), { 'content-type': 'text/plain' });
  const part = await http('GET', `${KEYS}/small.txt`, { range: 'bytes=2-4' });
  assert.deepEqual([part.status, part.headers['content-range'], part.text], [206, 'bytes 2-4/10', '234']);
  const beyond = await http('GET', `${KEYS}/small.txt`, { range: 'bytes=10-' });
  assert.deepEqual([beyond.status, beyond.headers['content-range']], [416, 'bytes */10']);
  const tag = String((await http('HEAD', `${KEYS}/lift.pdf`)).headers.etag);
  const across = await http('GET', `${KEYS}/lift.pdf`, {
    range: `bytes=${PART_BYTES - 5}-${2 * PART_BYTES + 4}`,
    'if-range': tag,
  });
  assert.deepEqual(
    [across.status, across.headers['content-range']],
    [206, `bytes ${PART_BYTES - 5}-${2 * PART_BYTES + 4}/${BYTES.length}`],
  );
  assert.ok(across.bytes.equals(BYTES.subarray(PART_BYTES - 5, 2 * PART_BYTES + 5)));
  assert.equal((await http('GET', `${KEYS}/lift.pdf`, { range: 'bytes=0-1', 'if-range': '"other:1"' })).status, 200);
  assert.equal((await http('GET', `${KEYS}/lift.pdf`, { 'if-none-match': tag })).status, 304);
});

test('a file is one key, and its parts are hidden', async () => {
  const { keys } = (await http('GET', KEYS)).json();
  const lift = keys.find(({ key }: { key: string }) => key === 'lift.pdf');
  assert.deepEqual([lift.size, lift.contentType, lift.isFile], [BYTES.length, 'application/pdf', true]);
  assert.deepEqual((await http('GET', '/v1/buckets')).json(), { buckets: ['manuals'] });
  assert.equal((await http('GET', '/v1/status')).json().counts.keys, keys.length);
  assert.ok(
    (await http('GET', '/v1/activity'))
      .json()
      .entries.every(({ bucket }: { bucket?: string }) => bucket !== PARTS_BUCKET),
  );
  assert.equal((await http('GET', `/v1/buckets/${PARTS_BUCKET}/keys`)).status, 400);
});

test('an oversized file is refused before it is sent', async () => {
  const refused = await http('PUT', `${KEYS}/huge`, { 'content-length': `${2 ** 31 + 1}` }, Buffer.from('x')).catch(
    (error: Error) => error.message,
  );
  assert.ok(typeof refused !== 'string', String(refused));
  assert.deepEqual([refused.status, refused.json().code], [413, 'VALUE_TOO_LARGE']);
  assert.match(refused.json().message, /2147483648/);
});

test('an interrupted upload is invisible and can be resumed', async () => {
  const id = { 'idempotency-key': 'upload-1' };
  const received = async (): Promise<number> => (await http('GET', `${KEYS}/broken.pdf/upload`, id)).json().received;
  assert.equal(await received(), 0);
  // The sender disconnects halfway.
  await assert.rejects(
    member.dispatch
      .session()
      .files.uploads.store(
        {
          bucket: 'manuals',
          key: 'broken.pdf',
          contentType: 'application/pdf',
          uploadId: 'upload-1',
          size: BYTES.length,
        },
        Readable.from([BYTES.subarray(0, PART_BYTES + 100)]),
      ),
    { code: 'BAD_REQUEST' },
  );
  assert.equal((await http('GET', `${KEYS}/broken.pdf`)).status, 404);
  const from = await received();
  assert.equal(from, PART_BYTES);
  const gap = await put('broken.pdf', BYTES.subarray(2 * PART_BYTES), {
    ...id,
    'content-range': `bytes ${2 * PART_BYTES}-${BYTES.length - 1}/${BYTES.length}`,
  });
  assert.equal(gap.status, 400);
  const rest = await put('broken.pdf', BYTES.subarray(from), {
    ...id,
    'content-range': `bytes ${from}-${BYTES.length - 1}/${BYTES.length}`,
  });
  assert.equal(rest.status, 200, rest.text);
  assert.ok((await http('GET', `${KEYS}/broken.pdf`)).bytes.equals(BYTES));
  const again = await put('broken.pdf', BYTES, id);
  assert.equal(again.json().siblings, 1, 'a retry is the same write');
});

test('two files under one key are siblings', async () => {
  const other = randomBytes(PART_BYTES * 2 + 7);
  await put('two.pdf', BYTES);
  await put('two.pdf', other);
  const several = await http('GET', `${KEYS}/two.pdf`);
  assert.equal(several.status, 300);
  const { siblings, context } = several.json();
  assert.deepEqual(
    siblings.map(({ file }: { file: { size: number } }) => file.size).toSorted(),
    [BYTES.length, other.length].toSorted(),
  );
  for (const { dot, file } of siblings) {
    const version = await http('GET', `${KEYS}/two.pdf?version=${dot}`);
    assert.ok(version.bytes.equals(file.size === other.length ? other : BYTES));
  }
  await put('two.pdf', Buffer.from('one now'), { 'x-causal-context': context });
  assert.ok((await http('GET', `${KEYS}/two.pdf?version=${siblings[0].dot}`)).bytes.length > PART_BYTES);
  assert.equal((await http('GET', `${KEYS}/two.pdf?version=nobody:1`)).status, 404);
});

// @tier ci, portable
test('the command line sends and fetches files of any size', async () => {
  const file = join(dir, 'scan.tiff');
  await writeFile(file, BYTES);
  const put = await ringleaf(['put', 'manuals', 'scan.tiff', '--file', file]);
  assert.equal(put.code, 0, put.err);
  assert.equal((await http('HEAD', `${KEYS}/scan.tiff`)).headers['content-type'], 'image/tiff');
  assert.equal((await ringleaf(['get', 'manuals', 'scan.tiff', '--file', `${file}.back`])).code, 0);
  assert.ok((await readFile(`${file}.back`)).equals(BYTES));
  assert.equal((await ringleaf(['put', 'manuals', 'piped', '-'], BYTES)).code, 0);
  assert.ok((await ringleaf(['get', 'manuals', 'piped'])).out.equals(BYTES));
  assert.match((await ringleaf(['get', 'manuals', 'none', '--file', `${file}.none`])).err, /no such key/);
});

test('a copied manifest is the same file', async () => {
  const {
    siblings: [{ value, contentType }],
  } = (await http('GET', `${KEYS}/lift.pdf`, { accept: 'application/json' })).json();
  const record = Buffer.from(value, 'base64');
  assert.equal((await put('copy.pdf', record, { 'content-type': contentType })).status, 200);
  assert.ok((await http('GET', `${KEYS}/copy.pdf`)).bytes.equals(BYTES));
  const gone = Buffer.from(record);
  gone.fill(7, 8, 24);
  assert.deepEqual((await put('gone.pdf', gone, { 'content-type': contentType })).json().code, 'NOT_FOUND');
});

// @tier ci
test('an export holds and restores the parts of files', async () => {
  const lines: string[] = [];
  for await (const { text } of exportLines(engine(), 'manuals')) lines.push(text);
  await collect();
  const before = await storedParts();
  const contexts = new Map<string, string>();
  for (const key of ['lift.pdf', 'copy.pdf', 'chunked.pdf', 'broken.pdf', 'two.pdf', 'scan.tiff', 'piped']) {
    const { context } = (await http('GET', `${KEYS}/${key}`, { accept: 'application/json' })).json();
    const deleted = await http('DELETE', `${KEYS}/${key}`, { 'x-causal-context': context });
    assert.equal(deleted.status, 200);
    contexts.set(key, deleted.json().context);
  }
  await collect();
  assert.deepEqual(await storedParts(), before, 'the history must retain the parts');
  await http('PUT', '/v1/buckets/manuals', {}, Buffer.from('{"historyVersions":0}'));
  // The next replacement discards all earlier versions.
  for (const [key, context] of contexts) {
    const first = await put(key, Buffer.from('short'), { 'x-causal-context': context });
    await put(key, Buffer.from('shorter'), { 'x-causal-context': first.json().context });
  }
  await collect();
  assert.deepEqual(await storedParts(), []);
  // The original key has been replaced, so import the file under another key.
  const {
    siblings: [{ value, contentType }],
  } = lines.map((line) => JSON.parse(line)).find(({ key }) => key === 'lift.pdf');
  const elsewhere = JSON.stringify({ bucket: 'again', key: 'lift.pdf', value, encoding: 'base64', contentType });
  const report = await restore(Readable.from([...lines, elsewhere].map((line) => Buffer.from(line))));
  assert.deepEqual([report.failures, report.written], [0, 1], JSON.stringify(report));
  assert.ok((await http('GET', '/v1/buckets/again/keys/lift.pdf')).bytes.equals(BYTES));
  await collect(32 * 24 * HOUR_MS);
  assert.equal((await storedParts()).length, PARTS, 'imported parts that no key references must be freed');
});

test('a file without its parts is not imported', async () => {
  await put('partial.pdf', BYTES);
  const lines: string[] = [];
  for await (const { text } of exportLines(engine(), 'manuals')) lines.push(text);
  const line = lines.map((text) => JSON.parse(text)).find(({ key }) => key === 'partial.pdf');
  const [{ value, contentType }] = line.siblings;
  const record = Buffer.from(value, 'base64');
  record.fill(7, 8, 24);
  const gone = {
    bucket: 'again',
    key: 'partial.pdf',
    value: record.toString('base64'),
    encoding: 'base64',
    contentType,
  };
  const report = await restore(Readable.from([Buffer.from(JSON.stringify(gone))]));
  assert.deepEqual(
    [report.written, report.failures, report.failed[0]?.error.code],
    [0, 1, 'NOT_FOUND'],
    JSON.stringify(report),
  );
  assert.equal((await http('GET', '/v1/buckets/again/keys/partial.pdf')).status, 404);
});

test('an abandoned upload’s parts are deleted after a month', async () => {
  const before = await storedParts();
  const left = async (): Promise<number> => (await storedParts()).filter((part) => !before.includes(part)).length;
  const files = member.dispatch.session().files;
  await assert.rejects(
    files.uploads.store(
      { bucket: 'manuals', key: 'never', contentType: 'a/b', uploadId: 'x', size: 10_000_000 },
      Readable.from([BYTES]),
    ),
    { code: 'BAD_REQUEST' },
  );
  const stored = await left();
  assert.ok(stored > 0);
  await collect(29 * 24 * HOUR_MS);
  assert.equal(await left(), stored);
  await collect(31 * 24 * HOUR_MS);
  assert.equal(await left(), 0);
});

test('a folder accepts files up to its quota', async () => {
  const [folder, size] = ['/v1/buckets/bounded', BYTES.length];
  const bound = await http('PUT', `${folder}/files`, {}, Buffer.from(JSON.stringify({ bytesMax: 2 * size })));
  assert.deepEqual(bound.json(), { bucket: 'bounded', bytes: 0, totalBytes: 0, bytesMax: 2 * size });
  const before = await storedParts();
  const send = (key: string, headers: Headers = {}, body: Uint8Array = BYTES): Promise<Answer> =>
    http('PUT', `${folder}/keys/${key}`, headers, body);
  assert.deepEqual([(await send('a')).status, (await send('b')).status], [200, 200]);
  assert.equal((await send('a')).status, 200, 'replacing a file must fit the quota');
  const refused = await send('c');
  assert.deepEqual([refused.status, refused.json().code], [413, 'VALUE_TOO_LARGE']);
  assert.match(refused.json().message, /"bounded" has only 0\.0 MB left of its 2\.1 MB limit/);
  assert.equal(
    (await send('c', { 'transfer-encoding': 'chunked' })).status,
    413,
    'the quota must apply to a file of unknown size',
  );
  assert.equal((await send('c', {}, Buffer.from('small'))).status, 200, 'the quota must not apply to a small value');
  assert.deepEqual((await http('GET', `${folder}/files`)).json(), {
    bucket: 'bounded',
    bytes: 2 * size,
    totalBytes: 2 * size + 'small'.length,
    bytesMax: 2 * size,
  });
  assert.equal((await storedParts()).length - before.length, 2 * PARTS, 'rejected uploads must leave no parts');
  await http('PUT', `${folder}/files`, {}, Buffer.from('{"bytesMax":null}'));
  assert.equal((await send('d')).status, 200);
});

test('a large text gets no unverified charset', async () => {
  const latin = Buffer.alloc(2 * PART_BYTES + 1, 'Müller;1\n', 'latin1');
  assert.equal((await http('PUT', `${KEYS}/customers.csv`, {}, latin)).status, 200);
  assert.equal((await http('HEAD', `${KEYS}/customers.csv`)).headers['content-type'], 'text/csv');
});
