// @tier full: starts many processes, waits for real timeouts or searches many inputs
/** Runs the command line as a process, without a member and with a fake one. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { open, readdir, readFile, writeFile } from 'node:fs/promises';
import type { RequestListener } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { inAscii } from '../../../../main/cli/output/ascii-json.ts';
import { COMMANDS } from '../../../../main/cli/commands.ts';
import { helpOf } from '../../../../main/cli/output/help.ts';
import { OPTIONS } from '../../../../main/cli/options.ts';
import { show, showName, formatTerminalTable } from '../../../../main/cli/output/table.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { CLI, run, withMember } from './fake-member.ts';

/** Larger than the value limit and the socket's buffers. */
const BYTES = 16 * 1024 * 1024;

test('wrong usage exits with 1, a missing member with 5', async () => {
  const dir = join(tmpdir(), 'ringleaf-nobody-here');
  assert.equal((await run(dir, 'fly')).code, 1);
  assert.equal((await run(dir)).code, 1);
  assert.equal((await run(dir, 'get', 'b')).code, 1);
  assert.equal((await run(dir, 'get', 'b', 'k', '--nope')).code, 1);
  assert.equal((await run(dir, 'start', '--weight', 'x')).code, 1);
  const nobody = await run(dir, 'status');
  assert.deepEqual([nobody.code, nobody.out], [5, '']);
  assert.doesNotMatch(nobody.err, /\n\s+at /);
});

test('a wrong command line says what would be right', async () => {
  const dir = join(tmpdir(), 'ringleaf-nobody-here');
  for (const [typed, meant] of [
    ['lst', 'ls'],
    ['serach', 'search'],
    ['delete', 'del'],
    ['statu', 'status'],
    ['expport', 'export'],
    ['strat', 'start'],
    ['STATUS', 'status'],
    ['conflcit', 'conflicts'],
    ['hist', 'history'],
  ] as const) {
    const { code, out, err } = await run(dir, typed);
    assert.deepEqual([code, out, err.split('\n').length], [1, '', 3], typed);
    assert.ok(err.includes(`did you mean "ringleaf ${meant}"?`), err);
  }
  assert.match((await run(dir, 'fly')).err, /unknown command "fly"\nRun "ringleaf --help"/);
  assert.match((await run(dir, 'put')).err, /^ringleaf: BUCKET is missing\nUsage: ringleaf put BUCKET KEY VALUE/);
  assert.match((await run(dir, 'put', 'b', 'k')).err, /VALUE.*is missing/);
  const { version } = JSON.parse(await readFile(new URL('../../../../package.json', import.meta.url), 'utf8')) as {
    readonly version: string;
  };
  assert.deepEqual(await run(dir, '--version'), { code: 0, out: `${version}\n`, err: '' });
});

test('a refusal names the option that was typed, and what to do', async () => {
  const answers = [
    [400, '{"code":"BAD_REQUEST","message":"timeoutMs: not a number"}'],
    [503, '{"code":"NO_TEAM","message":"no team"}'],
    [400, '{"code":"BAD_REQUEST","message":"Idempotency-Key: too long"}'],
  ] as const;
  let count = 0;
  await withMember(
    (_, response) => {
      const [status, body] = answers[count++] ?? [500, ''];
      response.writeHead(status).end(body);
    },
    async (dir) => {
      assert.equal(
        (await run(dir, 'get', 'b', 'k', '--timeout-ms', 'soon')).err,
        'ringleaf: --timeout-ms: not a number\n',
      );
      assert.match(
        (await run(dir, 'ls')).err,
        /^ringleaf: no team\nTo join a team, run "ringleaf join INVITE".*--create-team/,
      );
      assert.equal(
        (await run(dir, 'put', 'b', 'k', 'v', '--write-id', 'long')).err,
        'ringleaf: --write-id: too long\n',
      );
    },
  );
});

test('a dry run of a command without one does nothing', async () => {
  const asked: string[] = [];
  await withMember(
    (request, response) => {
      asked.push(request.url ?? '');
      response.end('{}');
    },
    async (dir) => {
      for (const words of [['put', 'b', 'k', 'v'], ['leave'], ['restore', 'b', 'k', 'dot:1']]) {
        const { code, out, err } = await run(dir, ...words, '--dry-run');
        assert.deepEqual([code, out], [1, ''], words[0]);
        assert.match(err, /--dry-run.*othing was done/);
      }
      assert.deepEqual(asked, []);
    },
  );
});

test('a conflicting argument and option are refused', async () => {
  await withMember(
    ({ url }) => assert.fail(url),
    async (dir) => {
      for (const words of [
        ['export', 'meant', '--bucket', 'other'],
        ['conflicts', 'meant', '--bucket', 'other'],
        ['repair', 'meant', '--bucket', 'other'],
        ['ls', 'notes', 'other', '--prefix', 'meant'],
      ] as const) {
        const { code, err } = await run(dir, ...words);
        assert.equal(code, 1);
        assert.match(err, /^ringleaf: "meant" and "other" conflict, so nothing was done/);
      }
    },
  );
});

test('global options may precede the command', async () => {
  await withMember(
    (_, response) => response.end('{"buckets":["desk"]}'),
    async (dir) => {
      for (const words of [
        ['--data-dir', dir, '--json', 'ls'],
        [`--data-dir=${dir}`, 'ls', '--json'],
      ]) {
        assert.deepEqual(await run('/nowhere', ...words), { code: 0, out: '{"buckets":["desk"]}\n', err: '' });
      }
    },
  );
});

test('an empty result warns if the bucket does not exist', async () => {
  await withMember(
    ({ url }, response) => {
      if (url === '/v1/buckets') response.end(JSON.stringify({ buckets: ['notes', 'stock'] }));
      else if (url?.includes('export?format') === true) response.end('\uFEFFkey\r\n');
      else response.end(url?.startsWith('/v1/export') === true ? '' : JSON.stringify({ keys: [] }));
    },
    async (dir) => {
      const words = 'ringleaf: bucket "nots" not found; available buckets: notes, stock\n';
      assert.equal((await run(dir, 'ls', 'nots')).err, words);
      assert.equal((await run(dir, 'export', 'nots', '--file', join(dir, 'nots.jsonl'))).err, words);
      assert.equal((await run(dir, 'export', 'nots')).err, words);
      assert.equal((await run(dir, 'export', 'nots', '--format', 'csv')).err, words);
      assert.equal((await run(dir, 'ls', 'stock')).err, '');
    },
  );
});

test('no such warning if offline devices may have the bucket', async () => {
  await withMember(
    ({ url }, response) => {
      response.end(
        JSON.stringify(url === '/v1/buckets' ? { buckets: ['notes'], partial: [3] } : { keys: [], partial: [3] }),
      );
    },
    async (dir) => {
      assert.doesNotMatch((await run(dir, 'ls', 'plans')).err, /no bucket/);
    },
  );
});

test('exit codes are told apart, and --json prints the body', async () => {
  for (const [status, code, exit] of [
    [404, 'NOT_FOUND', 2],
    [503, 'QUORUM_UNREACHABLE', 4],
    [400, 'BAD_REQUEST', 1],
    [503, 'NO_TEAM', 5],
    [409, 'QUARANTINED', 4],
  ] as const) {
    const body = JSON.stringify({ code, message: 'm' });
    await withMember(
      (_, response) => void response.writeHead(status).end(body),
      async (dir) => {
        const ended = await run(dir, 'get', 'b', 'k', '--json');
        assert.deepEqual([ended.code, ended.out], [exit, `${body}\n`]);
      },
    );
  }
});

test('QP-101 possibly stale output fails, or is marked on stderr with --reachable', async () => {
  const sibling = {
    value: 'x',
    encoding: 'utf8',
    contentType: 't',
    deleted: false,
    dot: 'a:1',
    writtenBy: 'm',
    writtenByName: '',
    writtenByPerson: null,
    writtenAt: 'now',
  };
  for (const stale of [{}, { maybeStale: true }]) {
    const answer: RequestListener = (request, response) => {
      if (request.url === '/v1/members') response.end('[]');
      else if (request.url?.startsWith('/v1/export') === true)
        response.writeHead(200, 'maybeStale' in stale ? { 'x-maybe-stale': 'true' } : {}).end('x');
      else response.end(JSON.stringify({ context: 'c', siblings: [sibling], keys: [], ...stale }));
    };
    await withMember(answer, async (dir) => {
      for (const words of [['get', 'b', 'k'], ['export'], ['ls', 'b']]) {
        assert.equal((await run(dir, ...words)).code, 'maybeStale' in stale ? 4 : 0);
        const { code, out, err } = await run(dir, ...words, '--reachable');
        assert.equal(code, 0);
        if (words[0] !== 'ls') assert.equal(out, 'x');
        assert.equal(err.includes('may be out of date'), 'maybeStale' in stale, words[0]);
      }
    });
  }
});

test('QP-104 offline devices are named on stderr', async () => {
  const answer: RequestListener = ({ url }, response) => {
    if (url === '/v1/members') response.end(JSON.stringify([{ memberId: 'm2', name: 'Attic' }]));
    else if (url === '/v1/export?reachable=true') {
      response
        .writeHead(200, { 'x-maybe-stale': 'true', 'x-away': 'm2, m3', trailer: 'X-Without-Contents' })
        .write('x');
      response.addTrailers({ 'X-Without-Contents': '2' });
      response.end();
    } else
      response
        .writeHead(503)
        .end(JSON.stringify({ code: 'QUORUM_UNREACHABLE', message: '4 answers were needed, 3 came.', silent: ['m2'] }));
  };
  await withMember(answer, async (dir) => {
    const read = await run(dir, 'get', 'b', 'k');
    assert.deepEqual(
      [read.code, read.err],
      [4, 'ringleaf: 4 answers were needed, 3 came. No response from devices that may have the key: Attic\n'],
    );
    const backup = await run(dir, 'export', '--reachable');
    assert.deepEqual([backup.code, backup.out], [0, 'x']);
    assert.match(backup.err, /couldn't reach Attic, m3, which.*\n.*2 files lack their contents/);
  });
});

test('history is a table, and restore uses its context', async () => {
  const version = {
    value: 'old\nlines',
    encoding: 'utf8',
    contentType: 'text/x',
    deleted: false,
    dot: 'a:1',
    writtenBy: 'm',
    writtenByName: 'Desk',
    writtenByPerson: 'Ada',
    writtenAt: 'then',
  };
  const body = { context: 'ctx', siblings: [version], versions: [version], replies: [] };
  const puts: unknown[] = [];
  const answer: RequestListener = (request, response) => {
    if (request.method === 'GET') return void response.end(JSON.stringify(body));
    let sent = '';
    request.on('data', (chunk) => (sent += String(chunk)));
    request.on('end', () => {
      puts.push([request.url, request.headers['x-causal-context'], request.headers['content-type'], sent]);
      response.end(JSON.stringify({ context: 'c', acks: 1, needed: 1, copies: [], siblings: 1 }));
    });
  };
  await withMember(answer, async (dir) => {
    const shown = await run(dir, 'history', 'b', 'k');
    assert.equal(shown.code, 0);
    assert.match(shown.out, /^version .*\na:1 +then +Ada on Desk +text\/x +old… \(9 bytes\)\ncontext ctx\n$/);
    assert.deepEqual(JSON.parse((await run(dir, 'history', 'b', 'k', '--json')).out), body);
    assert.equal((await run(dir, 'restore', 'b', 'k', 'a:2')).code, 2);
    assert.equal((await run(dir, 'restore', 'b', 'k', 'a:1')).code, 0);
    assert.equal((await run(dir, 'restore', 'b', 'k', 'a:1', '--context', 'mine')).code, 0);
  });
  assert.deepEqual(
    puts,
    ['ctx', 'mine'].map((context) => ['/v1/buckets/b/keys/k', context, 'text/x', 'old\nlines']),
  );
});

test('a file that changes while it is sent is not stored', async () => {
  const taken: boolean[] = [];
  let path = '';
  const answer: RequestListener = (request, response) => {
    if (request.method === 'GET') return void response.end(JSON.stringify({ partBytes: 1, hashes: [] }));
    request.once('data', () => writeFileSync(path, 'b'.repeat(BYTES)));
    request.on('end', () =>
      response.end(JSON.stringify({ context: 'c', acks: 1, needed: 1, copies: [], siblings: 1 })),
    );
    request.on('close', () => taken.push(request.complete));
    request.on('error', () => undefined);
  };
  await withMember(answer, async (dir) => {
    path = join(dir, 'dump.sql');
    writeFileSync(path, 'a'.repeat(BYTES));
    const { code, err } = await run(dir, 'put', 'b', 'k', '--file', path);
    assert.equal(code, 1, err);
    assert.match(err, /changed during the upload/);
  });
  assert.deepEqual(taken, [false]);
});

test('restore does not report a version missing while replicas are silent', async () => {
  const body = { context: 'ctx', versions: [], replies: [], partial: { silent: ['ben'], cut: false } };
  await withMember(
    (_, response) => response.end(JSON.stringify(body)),
    async (dir) => {
      const { code, err } = await run(dir, 'restore', 'b', 'k', 'a:2');
      assert.equal(code, 4);
      assert.match(err, /didn't respond: 1/);
    },
  );
});

test('siblings are all printed with exit code 3, and keys are encoded', async () => {
  const sibling = {
    value: 'x',
    encoding: 'utf8',
    contentType: 't',
    deleted: false,
    writtenBy: 'm',
    writtenByName: 'A\u001b[31m',
    writtenByPerson: null,
    writtenAt: 'now',
  };
  const body = {
    context: 'c',
    siblings: [
      { ...sibling, dot: 'a:1' },
      { ...sibling, dot: 'b:2', value: 'y' },
    ],
  };
  const paths: string[] = [];
  const answer: RequestListener = (request, response) => {
    paths.push(request.url ?? '');
    response.writeHead(300).end(JSON.stringify(body));
  };
  await withMember(answer, async (dir) => {
    const ended = await run(dir, 'get', 'b', 'a/b');
    assert.equal(ended.code, 3);
    assert.match(ended.out, /a:1[^]*x[^]*b:2[^]*y/);
    assert.equal(ended.out.includes('\u001b'), false);
    assert.equal((await run(dir, 'resolve', 'b', 'k')).code, 3);
    assert.equal((await run(dir, 'del', 'b', 'k')).code, 3);
  });
  assert.equal(paths[0], '/v1/buckets/b/keys/a%2Fb');
});

test('an import reports siblings and fails with a bad line', async () => {
  const counts = { lines: 3, written: 1, present: 2, superseded: 4, settings: { written: 1, kept: 0 } };
  const line = { line: 2, error: { code: 'QUORUM_UNREACHABLE', message: 'm' } };
  for (const [failed, exit] of [
    [[], 0],
    [[line], 4],
    [[{ line: 2, error: { code: 'BAD_REQUEST', message: 'm' } }], 1],
  ] as const) {
    const sent: string[] = [];
    const answer: RequestListener = (request, response) => {
      sent.push(request.url ?? '');
      request
        .resume()
        .on('end', () =>
          response.writeHead(200).end(JSON.stringify({ dryRun: true, ...counts, failures: failed.length, failed })),
        );
    };
    await withMember(answer, async (dir) => {
      const ended = await run(dir, 'import', CLI, '--dry-run');
      assert.equal(ended.code, exit);
      assert.match(ended.out, /would be written.*replaced since[^]*3 +1 +2 +4 +1/);
      if (exit !== 0) assert.match(ended.out, /line 2: /);
    });
    assert.deepEqual(sent, ['/v1/import?dryRun=true']);
  }
});

test('a bucket is imported and exported as a spreadsheet', async () => {
  const sent: string[] = [];
  const report = {
    dryRun: false,
    rows: 3,
    written: 2,
    unchanged: 0,
    headerRow: 1,
    columns: [{ name: 'Due', kind: 'text', isEitherDate: true }],
    failures: [{ row: 4, code: 'BAD_REQUEST', message: 'm' }],
    failed: 1,
  };
  await withMember(
    (request, response) => {
      sent.push(request.url ?? '');
      request
        .resume()
        .on('end', () =>
          response.writeHead(200, { 'X-Left-Out': 2 }).end(request.method === 'GET' ? 'key,a' : JSON.stringify(report)),
        );
    },
    async (dir) => {
      const file = join(dir, 'tools.csv');
      await writeFile(file, 'a\n1\n');
      const unnamed = await run(dir, 'import', file);
      assert.deepEqual([unnamed.code, sent], [1, []]);
      assert.match(unnamed.err, /--bucket BUCKET/);
      const imported = await run(dir, 'import', file, '--bucket', 'tools', '--key', 'a');
      assert.equal(imported.code, 1);
      assert.match(
        imported.out,
        /Due +text: day or month first\?[^]*3 +2 +0 +1\nrow 1 has the headings.*\nrow 4: BAD_REQUEST m/,
      );
      const exported = await run(dir, 'export', 'tools', '--format', 'csv');
      assert.deepEqual([exported.code, exported.out], [0, 'key,a']);
      assert.match(exported.err, /2 keys were skipped because they aren't records/);
    },
  );
  assert.deepEqual(
    sent,
    [
      '/v1/buckets/tools/expiry',
      '/v1/buckets/tools/import?key=a',
      '/v1/buckets/tools/export?format=csv',
      '/v1/buckets',
    ],
    'a small export must check that the bucket exists',
  );
});

test('an interrupted export fails', async () => {
  await withMember(
    (_, response) => {
      response.writeHead(200).write('{"bucket":"b"}\n');
      setTimeout(() => response.destroy(), 50);
    },
    async (dir) => {
      const ended = await run(dir, 'export');
      assert.deepEqual([ended.code, ended.out], [4, '{"bucket":"b"}\n']);
    },
  );
});

test('tables are aligned and contain no control characters', () => {
  assert.equal(formatTerminalTable(['a', 'bb'], [['xxx', 1]]), 'a    bb\nxxx  1\n');
  assert.equal(show('a\u001b\u202eb'), 'a\ufffd\ufffdb');
});

test('the doctor’s output contains no control characters', async () => {
  const hostile = 'Ada\u001b[2J\u202e';
  const finding = {
    id: 'clock-off',
    severity: 'warning',
    layer: 'clock',
    title: hostile,
    seen: [hostile],
    todo: [`Let ${hostile} set its time.`],
  };
  const report = {
    at: '',
    verdict: 'warning',
    summary: hostile,
    findings: [finding],
    facts: {
      members: [
        {
          name: hostile,
          self: false,
          status: 'up',
          liveness: 'alive',
          roundTripMs: null,
          clockOffsetMs: null,
          release: hostile,
        },
      ],
    },
  };
  await withMember(
    (_, response) => void response.end(JSON.stringify(report)),
    async (dir) => {
      const { code, out } = await run(dir, 'doctor');
      assert.equal(code, 4);
      assert.match(out, /→ Let Ada/);
      assert.doesNotMatch(out, /[\u001b\u202e]/);
    },
  );
});

test('invites can be listed and withdrawn, and members are shown with their six words', async () => {
  const asked: string[] = [];
  const invites = [
    { inviteId: '00ff00ff00ff00ff', madeAt: 'then', expiresAt: 'later', used: null, access: 'reader' },
    {
      inviteId: '11',
      madeAt: null,
      expiresAt: 'later',
      used: { by: 'm2', byName: 'Hall', byPerson: 'Ben', at: 'now' },
    },
  ];
  const members = [
    { name: 'Desk', person: 'Ada', words: ['apple', 'river'], memberId: 'm1', self: true, role: 'founder' },
  ];
  const answer: RequestListener = (request, response) => {
    asked.push(`${request.method} ${request.url}`);
    response.end(JSON.stringify(request.url === '/v1/members' ? members : invites));
  };
  await withMember(answer, async (dir) => {
    const listed = await run(dir, 'invite', '--list');
    assert.match(
      listed.out,
      /00ff00ff00ff00ff +open +then +later +- +reader\n11 +used by Ben on Hall +- +later +now +-\n$/,
    );
    assert.equal((await run(dir, 'invite', '--withdraw', '00ff00ff00ff00ff')).code, 0);
    assert.match((await run(dir, 'members', '--words')).out, /Desk \(this device\) +Ada +apple river +m1/);
    assert.match((await run(dir, 'members')).out, /founder/);
  });
  assert.deepEqual(asked, [
    'GET /v1/invites',
    'DELETE /v1/invites/00ff00ff00ff00ff',
    'GET /v1/members',
    'GET /v1/members',
  ]);
});

test('MB-36 names of device and person are shown and set', async () => {
  const asked: unknown[] = [];
  const answer: RequestListener = (request, response) => {
    let sent = '';
    request.on('data', (chunk) => (sent += String(chunk)));
    request.on('end', () => {
      asked.push([`${request.method} ${request.url}`, JSON.parse(sent)]);
      response.end(JSON.stringify({ name: 'Desk', person: null }));
    });
  };
  await withMember(answer, async (dir) => {
    assert.match((await run(dir, 'names')).out, /device +Desk\nperson +-\n$/);
    for (const args of [
      ['names', '--name', 'Hall', '--person', 'Anna Berg'],
      ['names', '--person', ''],
      ['join', 'abc', '--person', 'Anna Berg'],
      ['join', 'abc'],
    ]) {
      assert.equal((await run(dir, ...args)).code, 0);
    }
  });
  assert.deepEqual(asked, [
    ['PUT /v1/names', {}],
    ['PUT /v1/names', { name: 'Hall', person: 'Anna Berg' }],
    ['PUT /v1/names', { person: null }],
    ['POST /v1/join', { invite: 'abc', person: 'Anna Berg' }],
    ['POST /v1/join', { invite: 'abc' }],
  ]);
});

test('admit lets a device in after a yes, then stops pairing', async () => {
  const asking = { memberId: 'm2', name: 'Hall\u001b', person: 'Ben', words: ['apple', 'river'] };
  const asked: string[] = [];
  const answer: RequestListener = (request, response) => {
    let sent = '';
    request.on('data', (chunk) => (sent += String(chunk)));
    request.on('end', () => {
      asked.push(`${request.method} ${request.url} ${sent}`.trim());
      response.end(JSON.stringify({ openUntil: 'later', asking: asked.length > 1 ? asking : null }));
    });
  };
  await withMember(answer, async (dir) => {
    const child = spawn(process.execPath, [CLI, 'admit', '--data-dir', dir], { stdio: ['pipe', 'pipe', 'pipe'] });
    const code = new Promise((resolve) => child.once('close', resolve));
    const out = text(child.stdout);
    let err = '';
    child.stderr.on('data', (chunk) => {
      err += String(chunk);
      if (err.endsWith('[y/N] ')) child.stdin.write(asked.length > 2 ? 'yes\n' : '\n');
    });
    assert.deepEqual([await code, await out], [0, 'let in Ben on Hall\ufffd\n']);
    assert.match(err, /\n\n {2}apple river\n\n/);
    const said = (isWelcome: boolean): string => `POST /v1/door/answer ${JSON.stringify({ member: 'm2', isWelcome })}`;
    assert.deepEqual(asked, [
      'PUT /v1/door',
      'GET /v1/door',
      said(false),
      'GET /v1/door',
      said(true),
      'DELETE /v1/door',
    ]);
    assert.equal((await run(dir, 'admit')).code, 4, 'pairing must fail without a user to compare the words');
    assert.equal(asked.at(-1), 'DELETE /v1/door');
  });
});

test('near lists neighbours, and pairs with a unique match', async () => {
  const neighbours = [
    { id: 'm1', team: 'Orchard', person: 'Anna' },
    { id: 'm3', team: 'Orchard', person: null },
  ];
  const answer: RequestListener = ({ method }, response) => {
    const asked = method === 'POST' ? { words: ['apple', 'river'] } : null;
    response.end(JSON.stringify({ isLooking: true, neighbours, asked }));
  };
  await withMember(
    answer,
    async (dir) => {
      assert.match((await run(dir, 'near')).out, /^team .*\nOrchard +Anna +m1\nOrchard +- +m3\n$/);
      const unchecked = await run(dir, 'near', 'Anna');
      assert.deepEqual([unchecked.code, unchecked.out], [1, '']);
      assert.match(unchecked.err, /in a terminal.*--yes/);
      const joined = await run(dir, 'near', 'Anna', '--yes');
      assert.deepEqual([joined.code, joined.out], [0, 'joined Orchard\n']);
      assert.match(joined.err, /apple river/);
      const two = await run(dir, 'near', 'Orchard');
      assert.deepEqual([two.code, two.out], [1, '']);
      assert.match(two.err, /Use an id instead/);
    },
    { team: { name: 'Orchard' } },
  );
});

/** Accepts and records every write. */
function keeping(): { readonly answer: RequestListener; readonly puts: unknown[] } {
  const puts: unknown[] = [];
  const answer: RequestListener = (request, response) => {
    let sent = '';
    request.setEncoding('utf8').on('data', (chunk) => (sent += String(chunk)));
    request.on('end', () => {
      if (request.method === 'PUT') puts.push([request.headers['content-type'], sent]);
      response.end(JSON.stringify({ context: 'c', acks: 1, needed: 1, copies: [], siblings: 1, hashes: [] }));
    });
  };
  return { answer, puts };
}

test('a value that begins with a dash is a value', async () => {
  const { answer, puts } = keeping();
  await withMember(answer, async (dir) => {
    for (const words of [['-5'], ['- milk'], ['--json', '-0.5 °C'], ['--', '-x'], ['---\ntitle: x']])
      assert.equal((await run(dir, 'put', 'b', 'k', ...words)).code, 0, words.join(' '));
    const { code, err } = await run(dir, 'put', 'b', 'k', '-x');
    assert.equal(code, 1);
    assert.match(err, /'-x'; if it is a value, put -- before it/);
  });
  assert.deepEqual(
    puts.map((put) => (put as string[])[1]),
    ['-5', '- milk', '-0.5 °C', '-x', '---\ntitle: x'],
  );
});

test('put rejects ambiguous or unreadable input and writes nothing', async () => {
  const { answer, puts } = keeping();
  await withMember(answer, async (dir) => {
    assert.match((await run(dir, 'put', 'b', 'k', 'two', 'words')).err, /"words" is an unexpected argument.*quotes/);
    assert.match((await run(dir, 'put', 'b', 'k', 'v', '--file', CLI)).err, /not both/);
    assert.match((await run(dir, 'put', 'b', 'k', '--file', dir)).err, /couldn't read .*: it is a folder/);
    assert.match((await run(dir, 'import', join(dir, 'none'))).err, /couldn't read .*: no such file/);
  });
  assert.deepEqual(puts, []);
});

test('the where command names the devices with copies', async () => {
  const placed = {
    partition: 3,
    position: 'ff',
    primaries: ['m1', 'm2'],
    fallbacks: [],
    holders: [{ member: 'm1', dots: ['a:1'], durable: true, state: 'current' }],
    dots: ['a:1'],
    silent: ['m2'],
  };
  await withMember(
    ({ url }, response) =>
      void response.end(JSON.stringify(url === '/v1/members' ? [{ memberId: 'm1', name: 'Front desk' }] : placed)),
    async (dir) => {
      const { out } = await run(dir, 'where', 'notes', 'plan');
      assert.match(out, /^primary +m1 +a:1 +true +Front desk +current +-$/m);
      assert.match(out, /^primary +m2 +did not answer +- +m2 +- +-$/m);
    },
  );
});

test('a command with an extra argument does nothing', async () => {
  const asked: string[] = [];
  await withMember(
    (request, response) => {
      asked.push(request.url ?? '');
      response.end('{"keys":[]}');
    },
    async (dir) => {
      for (const words of [
        ['export', 'notes', 'stock'],
        ['import', CLI, 'second.jsonl'],
        ['del', 'notes', 'a', 'b'],
        ['names', 'Ada'],
        ['leave', 'Lab'],
      ]) {
        const { code, out, err } = await run(dir, ...words);
        assert.deepEqual([code, out], [1, ''], words.join(' '));
        assert.match(err, new RegExp(`"${words.at(-1)}" is an unexpected argument.*\\nUsage: ringleaf ${words[0]}`));
      }
      assert.deepEqual(asked, []);
      assert.equal((await run(dir, 'ls', 'notes', 'May', '--json')).code, 0);
    },
  );
  assert.deepEqual(asked, ['/v1/buckets/notes/keys?prefix=May&limit=1000']);
});

test('a command accepts the options of quorum and time, and refuses others', async () => {
  await withMember(
    (_, response) => response.end('{"context":"c","siblings":[]}'),
    async (dir) => {
      const plain = await run(dir, 'get', 'b', 'k', '--json');
      assert.deepEqual([plain.code, plain.err], [0, '']);
      assert.deepEqual(await run(dir, 'get', 'b', 'k', '--json', '--w', '2'), plain);
      const { code, out, err } = await run(dir, 'get', 'b', 'k', '--json', '--force');
      assert.deepEqual([code, out], [1, '']);
      assert.match(err, /^ringleaf: "get" doesn't support --force, so nothing was done. Remove it\n/);
      assert.match(
        (await run(dir, 'put', 'b', 'k', 'v', '--timeout', '3')).err,
        /'--timeout'; did you mean --timeout-ms\? If it is a value/,
      );
    },
  );
});

test('a retry with the same write id is one write', async () => {
  const ids: unknown[] = [];
  await withMember(
    ({ headers }, response) => {
      ids.push(headers['idempotency-key']);
      if (ids.length === 1) response.writeHead(503).end('{"code":"QUORUM_UNREACHABLE","message":"1 of 2"}');
      else response.end('{"context":"c","acks":2,"needed":2,"copies":[],"siblings":1}');
    },
    async (dir) => {
      const failed = await run(dir, 'put', 'b', 'k', 'v');
      const id = /--write-id ([\w-]+)/.exec(failed.err)?.[1] ?? '';
      assert.deepEqual([failed.code, failed.out, id], [4, '', ids[0]]);
      assert.equal((await run(dir, 'put', 'b', 'k', 'v', '--write-id', id)).code, 0);
      assert.equal((await run(dir, 'del', 'b', 'k', '--context', 'c', '--write-id', 'mine')).code, 0);
      assert.deepEqual(ids.slice(1), [id, 'mine']);
      await run(dir, 'put', 'b', 'k', 'v');
      assert.notEqual(ids[3], id, 'each command must get its own write id');
    },
  );
});

test('the file extension determines the content type', async () => {
  const { answer, puts } = keeping();
  await withMember(answer, async (dir) => {
    const file = join(dir, 'scope.json');
    await writeFile(file, '\ufeff{}');
    const latin = join(dir, 'latin.txt');
    await writeFile(latin, 'M\xfcller', 'latin1');
    const wide = join(dir, 'wide.txt');
    await writeFile(wide, 'Miller', 'utf16le');
    for (const words of [
      ['a.txt', 'Müller'],
      ['a', '--file', latin],
      ['a', '--file', wide],
      ['a.txt', 'v', '--type', 'text/plain'],
    ])
      await run(dir, 'put', 'b', ...words);
    assert.deepEqual(
      puts.splice(0).map((put) => (put as string[])[0]),
      ['text/plain; charset=utf-8', 'text/plain', 'text/plain', 'text/plain'],
    );
    for (const words of [
      ['scope.JSON', '{}'],
      ['scope', '--file', file],
      ['a.md', '--file', file],
      ['a.json', 'v', '--type', 'text/x'],
      ['a', 'v'],
    ])
      await run(dir, 'put', 'b', ...words);
  });
  assert.deepEqual(puts, [
    ['application/json', '{}'],
    ['application/json', '\ufeff{}'],
    ['text/markdown; charset=utf-8', '\ufeff{}'],
    ['text/x', 'v'],
    ['text/plain; charset=utf-8', 'v'],
  ]);
});

test('a large text gets no charset', async () => {
  const { answer, puts } = keeping();
  await withMember(answer, async (dir) => {
    for (const name of ['customers.csv', 'customers']) {
      await writeFile(join(dir, name), `${'a;1\n'.repeat(300_000)}M\xfcller;2\n`, 'latin1');
      assert.equal((await run(dir, 'put', 'b', name, '--file', join(dir, name))).code, 0);
    }
  });
  assert.deepEqual(
    puts.map((put) => (put as string[])[0]),
    ['text/csv', 'text/plain'],
  );
});

test('each command has help, and starts nothing', async () => {
  const dir = join(tmpdir(), 'ringleaf-nobody-here');
  const all = await run(dir, '--help');
  const names = [...all.out.matchAll(/^ {2}([a-z][\w-]*) {2}/gm)].map(([, name = '']) => name);
  assert.ok(names.length > 20);
  assert.deepEqual(
    names.map((name) => helpOf(name)?.includes(`USAGE\n  ringleaf ${name} `)),
    names.map(() => true),
  );
  for (const words of [
    ['export', '--help'],
    ['help', 'export'],
    ['export', 'b', '-h'],
  ])
    assert.deepEqual(await run(dir, ...words), { code: 0, out: helpOf('export'), err: '' });
  assert.match((await run(dir, 'start', '--help')).out, /--data-dir DIR/);
  assert.equal((await run(dir, 'help', 'fly')).code, 1);
  for (const { does } of COMMANDS) assert.ok(all.out.includes(` ${does}\n`), does);
  const told = COMMANDS.flatMap(({ options }) => options);
  assert.deepEqual(
    Object.keys(OPTIONS).filter((name) => !told.some((one) => one === name)),
    [],
  );
});

test('an export replaces its file whole or not at all', async () => {
  let isCut = true;
  await withMember(
    (_, response) => {
      response.writeHead(200).write('{"bucket":"b"}\n');
      if (isCut) setTimeout(() => response.destroy(), 50);
      else response.end();
    },
    async (dir) => {
      const file = join(dir, 'team.jsonl');
      await writeFile(file, 'old');
      const cut = await run(dir, 'export', '--file', file);
      assert.deepEqual([cut.code, await readFile(file, 'utf8')], [4, 'old']);
      isCut = false;
      assert.equal((await run(dir, 'export', '--file', file)).code, 0);
      assert.deepEqual(
        [await readFile(file, 'utf8'), (await readdir(dir)).filter((name) => name !== 'ringleaf.sock')],
        ['{"bucket":"b"}\n', ['team.jsonl']],
      );
      assert.match((await run(dir, 'export', '--file', join(dir, 'no', 'x'))).err, /couldn't write .*: no such/);
    },
  );
});

test('output that the disk refuses is an error', async () => {
  await withMember(
    (_, response) => response.end('{"bucket":"b"}\n'),
    async (dir) => {
      // Only Linux has a full device. Elsewhere, a file that is open for reading refuses the output.
      const isFull = process.platform === 'linux';
      await writeFile(join(dir, 'output'), '');
      const output = await (isFull ? open('/dev/full', 'w') : open(join(dir, 'output'), 'r'));
      const child = spawn(process.execPath, [CLI, 'export', '--data-dir', dir], {
        stdio: ['ignore', output.fd, 'pipe'],
      });
      const ended = new Promise((resolve) => child.once('close', resolve));
      assert.match(
        await text(child.stderr ?? Readable.from([])),
        isFull ? /couldn't write all output: ENOSPC/ : /couldn't write all output: E(?:BADF|PERM)/,
      );
      assert.equal(await ended, 1);
      await output.close();
    },
  );
});

test('a member that stops midway says how to finish importing', async () => {
  await withMember(
    (request) => request.once('data', () => request.destroy()),
    async (dir) => {
      const { code, err } = await run(dir, 'import', CLI);
      assert.equal(code, 5);
      assert.match(err, /is incomplete.*import the same file again/);
      assert.match((await run(dir, 'import', CLI, '--dry-run')).err, /stopped before responding/);
    },
  );
});

test('a human-readable list fills its page', async () => {
  const asked: (string | undefined)[] = [];
  const row = (key: string) => ({ key, siblings: 1, contentType: 't', size: 1, writtenAt: 'now' });
  const pages = [
    { keys: [row('x')], next: 'm', partial: [1] },
    { keys: [], next: 'n', partial: [1, 2] },
    { keys: [row('x ')] },
  ];
  await withMember(
    (request, response) => {
      response.end(JSON.stringify(pages[asked.length % pages.length]));
      asked.push(request.url);
    },
    async (dir) => {
      const { out } = await run(dir, 'ls', 'b', '--limit', '5', '--reachable');
      assert.match(out, /^key .*\nx .*\nx⟨U\+0020⟩ .*\n$/);
      assert.deepEqual(JSON.parse((await run(dir, 'ls', 'b', '--limit', '5', '--reachable', '--json')).out), pages[0]);
    },
  );
  assert.deepEqual(
    asked,
    ['?limit=5', '?after=m&limit=4', '?after=n&limit=4', '?limit=5'].map((query) => `/v1/buckets/b/keys${query}`),
  );
});

test('names are marked as in the window', () => {
  for (const name of [
    'x',
    'x ',
    ' x',
    'a  b',
    'a b',
    'a\u00a0b',
    'a\u200bb',
    '👩‍🔧 ❤️',
    'a\u202eb',
    '⟨x⟩',
    'Müller',
    'a\nb',
  ])
    assert.equal(showName(name), visible(name), JSON.stringify(name));
});

test('an export for Windows shells is equivalent ASCII', async () => {
  const json = JSON.stringify({ value: 'Café 🔌 \\ é', key: '钥匙' });
  const pieces = Readable.from([...Buffer.from(json)].map((byte) => Buffer.from([byte])));
  const printed = await text(Readable.from(inAscii(pieces)));
  assert.match(printed, /^[ -~]+$/);
  assert.deepEqual(JSON.parse(printed), JSON.parse(json));
});

test('encryption lists the reports, with steps only for current devices that need them', async () => {
  const members = [
    { name: 'Desk', status: 'up', encryption: { state: 'on', system: 'linux', at: 'then' } },
    { name: 'Book', status: 'up', encryption: { state: 'off', system: 'macos', at: 'then' } },
    { name: 'Lost', status: 'removed', encryption: { state: 'off', system: 'windows', at: 'then' } },
    { name: 'Old', status: 'up' },
    { name: 'Safe', status: 'up', encryption: { state: 'off', dataFolder: 'on', system: 'linux', at: 'then' } },
  ];
  const answer: RequestListener = (_, response) => response.end(JSON.stringify(members));
  await withMember(answer, async (dir) => {
    const { out } = await run(dir, 'encryption');
    assert.equal((await run(dir, 'encryption', '--wide')).out, out);
    assert.match(out, /Lost +- +removed +off +windows +then +unknown\nOld +- +up +unknown +- +- +unknown\n/);
    assert.match(out, /Safe +- +up +off +linux +then +on\n/);
    assert.match(out, /To switch it on:\nmacOS: .*\nOr run "ringleaf encrypt on".*\n$/);
  });
});
