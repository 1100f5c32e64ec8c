// @tier ci
/** The client's streams, against servers that break, refuse or stall. */
import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { createReadStream } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { PassThrough, Readable, type Stream } from 'node:stream';
import { text } from 'node:stream/consumers';
import { test, type TestContext } from 'node:test';
import { connect } from '../../../../main/client/index.ts';
import { TIMEOUT } from '../../../patience.ts';

const FILE = { siblings: [{ value: '{}', dot: 'a:1', file: { size: 6 } }], context: 'read' };
const closeOf = (stream: Stream): Promise<unknown> => new Promise((resolve) => stream.on('close', resolve));

/** Every key is a file of six bytes. The test answers the uploads and downloads, which `next` waits for. */
async function serve(t: TestContext) {
  let transfers = 0;
  const server = createServer((request, response) => {
    if (request.method === 'PUT' || request.url?.includes('version=a%3A1')) {
      transfers += 1;
      server.emit('transfer', request, response);
    } else response.end(JSON.stringify({ ...FILE, teamId: 'ours' }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const stop = (): void => {
    server.close();
    server.closeAllConnections();
  };
  t.after(stop);
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const next = () => once(server, 'transfer') as Promise<[IncomingMessage, ServerResponse]>;
  return { url, token: '', stop, next, transfers: () => transfers };
}

async function setUp(t: TestContext) {
  const [first, second] = [await serve(t), await serve(t)];
  const client = await connect({ members: [first, second] });
  t.after(() => client.close());
  return { first, second, client, files: client.session().bucket('b', { as: 'stream' }) };
}

test('a download starts when it is read, and resumes at the next member', TIMEOUT, async (t) => {
  const { first, second, files } = await setUp(t);
  const file = (await files.get('a'))!;
  assert.equal(first.transfers(), 0);
  const stream = Readable.from(file);
  const read = text(stream);
  (await first.next())[1].write('abc');
  await once(stream, 'data');
  first.stop();
  const [request, response] = await second.next();
  assert.equal(request.headers.range, 'bytes=3-');
  response.writeHead(206).end('def');
  assert.equal(await read, 'abcdef');
});

test('a download that is too short, too long or restarted fails', TIMEOUT, async (t) => {
  const { first, files } = await setUp(t);
  for (const [bodies, retryForMs, code] of [
    [['abc'], 0, 'NO_CONNECTION'],
    [['abcdefg'], undefined, 'BAD_RESPONSE'],
    [['abc', 'abc'], undefined, 'BAD_RESPONSE'],
  ] as const) {
    const failed = assert.rejects(text((await files.get('a', { retryForMs }))!), { code });
    for (const body of bodies) (await first.next())[1].end(body);
    await failed;
  }
});

test('a break, an abort and close each end a download', TIMEOUT, async (t) => {
  const { first, client, files } = await setUp(t);
  for (const end of ['break', 'abort', 'close']) {
    const controller = new AbortController();
    const chunks = (await files.get('a', { signal: controller.signal }))![Symbol.asyncIterator]();
    const chunk = chunks.next();
    const [, response] = await first.next();
    const closed = closeOf(response);
    response.write('abc');
    await chunk;
    if (end === 'break') await chunks.return?.();
    else if (end === 'abort') controller.abort();
    else client.close();
    await closed;
    if (end !== 'break')
      await assert.rejects(chunks.next(), end === 'abort' ? { name: 'AbortError' } : { code: 'CLOSED' });
  }
});

test('an upload that has sent nothing moves to the next member', TIMEOUT, async (t) => {
  const { first, second, files } = await setUp(t);
  await files.get('a');
  first.stop();
  const reusingBuffer = async function* () {
    const chunk = Buffer.alloc(2);
    for (const letter of 'abc') yield chunk.fill(letter);
  };
  const source = reusingBuffer();
  const written = files.put('a', source);
  const [request, response] = await second.next();
  assert.deepEqual([await text(request), request.headers['x-causal-context']], ['aabbcc', 'read']);
  response.end('{"context":"written"}');
  assert.equal((await written).context, 'written');
  await assert.rejects(files.put('a', source), /already been read/);
});

test('an upload that has sent bytes is not repeated, and closes its source', TIMEOUT, async (t) => {
  const { first, second, files } = await setUp(t);
  const controller = new AbortController();
  const faults: [object, (response: ServerResponse) => unknown][] = [
    [{ code: 'NO_CONNECTION', writeId: /./ }, (response) => response.destroy()],
    [{ code: 'OVERLOADED' }, (response) => response.writeHead(429).end('{"code":"OVERLOADED"}')],
    [{ code: 'NO_TEAM' }, (response) => response.writeHead(503).end('{"code":"NO_TEAM","unfit":"leaving"}')],
    [{ name: 'AbortError' }, () => controller.abort()],
  ];
  for (const [error, inject] of faults) {
    const source = new PassThrough();
    source.write('abc');
    const failed = assert.rejects(files.put('a', source, { signal: controller.signal }), error);
    const [request, response] = await first.next();
    inject(response);
    await Promise.all([failed, closeOf(source), closeOf(request.socket)]);
    assert.equal(request.complete, false);
  }
  assert.deepEqual([first.transfers(), second.transfers()], [faults.length, 0]);
});

test('a failed upload ends a generator, and cancels a stalled web stream', TIMEOUT, async (t) => {
  const { first, files } = await setUp(t);
  const events = new EventEmitter();
  const release = (): void => void events.emit('released');
  const endless = async function* () {
    try {
      for (;;) yield Buffer.alloc(65_536);
    } finally {
      release();
    }
  };
  const stalled = new ReadableStream({ start: (stream) => stream.enqueue(Buffer.from('abc')), cancel: release });
  for (const source of [endless(), stalled]) {
    const failed = assert.rejects(files.put('a', source), { code: 'NO_CONNECTION' });
    (await first.next())[1].destroy();
    await Promise.all([failed, once(events, 'released')]);
  }
});

test('a write that is refused before its upload closes its source', TIMEOUT, async (t) => {
  const { client, files } = await setUp(t);
  const controller = new AbortController();
  const { signal } = controller;
  const [changed, aborted] = [new PassThrough(), new PassThrough()];
  const closed = [changed, aborted].map(closeOf);
  const change = (): Readable => {
    controller.abort();
    return changed;
  };
  await assert.rejects(files.update('a', change, { signal }), { name: 'AbortError' });
  await assert.rejects(files.put('a', aborted, { signal }), { name: 'AbortError' });
  client.close();
  // Without a listener, this stream's error would end the program.
  const missing = createReadStream(join(import.meta.dirname, 'missing'));
  await Promise.all([assert.rejects(files.put('a', missing), { code: 'CLOSED' }), closeOf(missing), ...closed]);
});

test('an upload reads its source only as fast as the member receives', TIMEOUT, async (t) => {
  const { first, files } = await setUp(t);
  const mebibyte = Buffer.alloc(1024 * 1024);
  let [ahead, aheadMax] = [0, 0];
  const source = async function* () {
    for (let count = 0; count < 128; count += 1) {
      ahead += mebibyte.length;
      aheadMax = Math.max(aheadMax, ahead);
      yield mebibyte;
    }
  };
  const written = files.put('a', source());
  const [request, response] = await first.next();
  for await (const chunk of request) ahead -= chunk.length;
  response.end('{}');
  await written;
  assert.equal(ahead, 0);
  // The bound leaves room for the kernel's socket buffers.
  assert.ok(aheadMax < 64 * mebibyte.length, `the source was ${aheadMax} bytes ahead`);
});

test('an invalid or failing source rejects the put', TIMEOUT, async (t) => {
  const { files } = await setUp(t);
  await assert.rejects(files.put('a', createReadStream(join(import.meta.dirname, 'missing'))), { code: 'ENOENT' });
  await assert.rejects(files.put('a', new PassThrough().destroy()), { code: 'ERR_STREAM_PREMATURE_CLOSE' });
  const ended = [Readable.from(['abc']), new Blob(['abc']).stream()];
  for (const stream of ended) await text(stream);
  for (const value of [undefined, 'abc', Readable.from([1]), ...ended])
    await assert.rejects(files.put('a', value as never), TypeError);
  await assert.rejects(files.batch({ puts: [{ key: 'a', value: Readable.from([]) }] }), TypeError);
});
