// @tier full: starts many processes, waits for real timeouts or searches many inputs
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import type { RequestListener } from 'node:http';
import { join } from 'node:path';
import { test } from 'node:test';
import { encodeManifest, storedTypeOf } from '../../../../../main/base/formats/manifest.ts';
import { manifestFor } from '../../data/files/manifests.ts';
import { run, withMember } from '../fake-member.ts';

const sibling = (dot: string, value: string, more: object = {}) => ({
  value,
  encoding: 'utf8',
  contentType: 'text/plain',
  deleted: false,
  dot,
  writtenBy: 'm',
  writtenByName: 'Desk',
  writtenByPerson: null,
  writtenAt: 'now',
  ...more,
});

/** Returns the given siblings and versions, and records each write's context and type. */
function keyWith(
  siblings: readonly object[],
  versions: readonly object[] = [],
): { readonly answer: RequestListener; readonly writes: unknown[] } {
  const writes: unknown[] = [];
  const answer: RequestListener = (request, response) => {
    const { method, url = '', headers } = request;
    if (method !== 'GET') writes.push([method, headers['x-causal-context'], headers['content-type']]);
    request.resume().on('end', () => {
      if (method !== 'GET') response.end(JSON.stringify({ context: 'c', acks: 1, needed: 1, copies: [], siblings: 1 }));
      else if (url.endsWith('/history')) response.end(JSON.stringify({ context: 'history', versions }));
      else if (siblings.length > 0) response.end(JSON.stringify({ context: 'all', siblings }));
      else response.writeHead(404).end(JSON.stringify({ code: 'NOT_FOUND', message: 'm', context: 'deleted' }));
    });
  };
  return { answer, writes };
}

test('resolve replaces what --context covers, and no more', async () => {
  const { answer, writes } = keyWith([
    sibling('a:1', 'A'),
    sibling('b:1', 'B'),
    sibling('c:1', '', { value: null, deleted: true }),
  ]);
  await withMember(answer, async (dir) => {
    for (const words of [['--take', 'a:1'], ['--take', 'c:1'], ['new']]) {
      assert.equal((await run(dir, 'resolve', 'b', 'k', ...words, '--context', 'seen')).code, 0);
    }
  });
  assert.deepEqual(
    writes.map((write) => (write as string[]).slice(0, 2)),
    [
      ['PUT', 'seen'],
      ['DELETE', 'seen'],
      ['PUT', 'seen'],
    ],
  );
});

test('resolve without --context replaces no version, because it cannot know which were seen', async () => {
  const [a, b] = [sibling('a:1', 'A'), sibling('b:1', 'B')];
  for (const [there, words] of [
    [
      [a, b],
      ['--take', 'a:1'],
    ],
    [[a, b], ['new']],
    [[b], ['new']],
  ] as const) {
    const { answer, writes } = keyWith(there);
    await withMember(answer, async (dir) => {
      const { code, out, err } = await run(dir, 'resolve', 'b', 'k', ...words);
      assert.deepEqual([code, writes], [3, []]);
      assert.match(out, /b:1[^]*\ncontext all\n$/);
      assert.match(err, /nothing was written.*--context/);
    });
  }
});

test('restore replaces a single value, but only lists several siblings', async () => {
  const earlier = [sibling('z:1', 'old')];
  for (const [there, code, context] of [
    [[sibling('a:1', 'A'), sibling('b:1', 'B')], 3, undefined],
    [[sibling('a:1', 'A')], 0, 'all'],
    [[], 0, 'deleted'],
  ] as const) {
    const { answer, writes } = keyWith(there, earlier);
    await withMember(answer, async (dir) => {
      const restored = await run(dir, 'restore', 'b', 'k', 'z:1');
      assert.equal(restored.code, code, restored.err);
      if (code === 3) assert.match(restored.out, /a:1[^]*b:1/);
      assert.deepEqual(
        writes.map((write) => (write as string[])[1]),
        context === undefined ? [] : [context],
      );
      assert.equal((await run(dir, 'restore', 'b', 'k', 'z:1', '--context', 'seen')).code, 0);
    });
  }
});

test('a command refuses an option that it or its form lacks, before any request', async () => {
  const asked: unknown[] = [];
  await withMember(
    ({ url }, response) => response.end(JSON.stringify(asked.push(url))),
    async (dir) => {
      for (const line of [
        'restore notes --at 2026-12-20 --key a.txt',
        'empty-trash notes --yes --prefix old/',
        'empty-trash notes --yes --bucket scratch',
        'del-all notes a --bucket scratch',
        'mv a x/ b y/ --folder --limit 1',
        'export notes --prefix public/',
        'invite --bucket notes',
        'jobs undo 1 --key a.txt',
        'import - --bring-back --prefix old/',
        'import --undo 1 --prefix old/',
        'import old.jsonl.age --key a.txt',
        'restore notes --at 2026-12-20 --context c',
        'restore notes a.txt z:1 --prefix p',
      ]) {
        const { code, err } = await run(dir, ...line.split(' '));
        assert.deepEqual([code, /nothing was (?:done|written)/.test(err)], [1, true], `${line}: ${err}`);
        assert.ok(err.includes(line.split(' ').at(-2) ?? ''), err);
      }
    },
  );
  assert.deepEqual(asked, []);
});

test('the Trash commands obey --bucket and --key', async () => {
  const asked: string[] = [];
  const answer = { items: 0, bytes: 0, emptied: { items: 0, bytes: 0 }, emptying: null, id: '1', failures: [] };
  await withMember(
    ({ method, url }, response) => {
      asked.push(`${method} ${url}`);
      response.end(JSON.stringify(answer));
    },
    async (dir) => {
      for (const [line, request] of [
        ['empty-trash --bucket scratch --yes', 'DELETE /v1/trash?bucket=scratch'],
        ['empty-trash scratch --key a --yes --w all', 'DELETE /v1/trash?bucket=scratch&key=a'],
        ['trash --bucket scratch', 'GET /v1/trash?bucket=scratch'],
      ] as const) {
        asked.length = 0;
        const { code, err } = await run(dir, ...line.split(' '));
        assert.deepEqual([code, asked[0], err], [0, request, '']);
      }
    },
  );
});

test('restore warns of a bucket that does not exist', async () => {
  await withMember(
    (request, response) => {
      response.end(
        JSON.stringify(
          request.url === '/v1/buckets'
            ? { buckets: ['notes'] }
            : { at: 'then', restored: 0, unchanged: 0, unknown: [], unknowns: 0 },
        ),
      );
    },
    async (dir) => {
      const { code, err } = await run(dir, 'restore', 'nots', '--at', '2026-12-20');
      assert.deepEqual([code, err], [0, 'ringleaf: bucket "nots" not found; available buckets: notes\n']);
    },
  );
});

test('get does not write siblings to a file, and says so', async () => {
  const { answer } = keyWith([sibling('a:1', 'A'), sibling('b:1', 'B')]);
  await withMember(answer, async (dir) => {
    const { code, err } = await run(dir, 'get', 'b', 'k', '--file', 'lamp.txt');
    assert.equal(code, 3);
    assert.match(err, /^ringleaf: lamp\.txt was not written, because the key has siblings/);
    assert.match((await run(dir, 'get', 'b', 'k', '--file', '')).err, /^ringleaf: --file is empty\n/);
  });
});

test('an import refuses --context', async () => {
  const { answer, writes } = keyWith([sibling('a:1', 'A')]);
  await withMember(answer, async (dir) => {
    const { code, err } = await run(dir, 'import', 'plan.jsonl', '--context', 'seen');
    assert.equal(code, 1);
    assert.match(err, /"import" doesn't support --context, so nothing was done/);
  });
  assert.deepEqual(writes, []);
});

test('a new value has the type of the file that it replaces', async () => {
  const record = 'application/vnd.ringleaf.file;id=x;size=9;type=image%2Fpng';
  const { answer, writes } = keyWith([
    sibling('a:1', '{}', { contentType: record, file: { size: 9, contentType: 'image/png' } }),
    sibling('b:1', 'B'),
  ]);
  await withMember(answer, async (dir) => {
    for (const words of [['new'], ['--take', 'a:1'], ['new', '--type', 'text/x']])
      assert.equal((await run(dir, 'resolve', 'b', 'k', ...words, '--context', 'c')).code, 0);
  });
  assert.deepEqual(
    writes.map((write) => (write as string[])[2]),
    ['image/png', record, 'text/x'],
  );
});

test('changing a file’s type keeps its parts', async () => {
  const photo = manifestFor([Buffer.alloc(9)], 'application/octet-stream', 'q-kuQnI0u-pMEqc2NJMA0w');
  const version = sibling('a:1', encodeManifest(photo).toString('base64'), {
    encoding: 'base64',
    contentType: storedTypeOf(photo),
    file: photo,
  });
  const { answer, writes } = keyWith([version, sibling('b:1', 'B')], [version]);
  await withMember(answer, async (dir) => {
    assert.equal(
      (await run(dir, 'resolve', 'b', 'k', '--take', 'a:1', '--context', 'c', '--type', 'image/png')).code,
      0,
    );
    assert.equal((await run(dir, 'restore', 'b', 'k', 'a:1', '--context', 'c')).code, 0);
    assert.deepEqual(
      [(await run(dir, 'resolve', 'b', 'k', 'new', '--take', 'a:1')).code, writes.length],
      [1, 2],
      'a value together with --take must be rejected',
    );
  });
  assert.deepEqual(
    writes.map((write) => (write as string[])[2]),
    [storedTypeOf({ ...photo, contentType: 'image/png' }), storedTypeOf(photo)],
  );
});

test('a download uses the same read options as its lookup', async () => {
  const asked: string[] = [];
  const version = sibling('a:1', '', { file: { size: 5, contentType: 'image/png' } });
  const answer: RequestListener = ({ url = '', headers: { accept } }, response) => {
    asked.push(url.split('?')[1] ?? '');
    response.end(accept === 'application/json' ? JSON.stringify({ context: 'c', siblings: [version] }) : 'photo');
  };
  await withMember(answer, async (dir) => assert.equal((await run(dir, 'get', 'b', 'k', '--r', 'one')).out, 'photo'));
  assert.deepEqual(asked, ['r=one', 'r=one&version=a%3A1']);
});

test('a large file that is sent again under its id is one write', async () => {
  const ids: unknown[] = [];
  const answer: RequestListener = (request, response) => {
    if (request.method === 'GET') return void response.end('{"partBytes":524288,"hashes":[]}');
    ids.push(request.headers['idempotency-key']);
    if (ids.length === 2) return void request.once('data', () => request.destroy());
    request.resume().on('end', () => {
      if (ids.length === 1) response.writeHead(503).end('{"code":"QUORUM_UNREACHABLE","message":"1 of 2"}');
      else response.end('{"context":"c","acks":2,"needed":2,"copies":[],"siblings":1}');
    });
  };
  await withMember(answer, async (dir) => {
    const file = join(dir, 'film.mp4');
    await writeFile(file, Buffer.alloc(1_500_000, 1));
    const put = (...more: string[]): ReturnType<typeof run> =>
      run(dir, 'put', 'films', 'film.mp4', '--file', file, ...more);
    for (const code of [4, 5]) {
      const failed = await put();
      const id = /--write-id ([\w-]+)/.exec(failed.err)?.[1] ?? 'none';
      assert.deepEqual([failed.code, id], [code, ids.at(-1)], failed.err);
    }
    assert.equal((await put('--write-id', 'mine')).code, 0);
    assert.equal(ids.at(-1), 'mine');
  });
});
