// @tier ci, portable
import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import type { IncomingMessage, RequestListener } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { PLAIN_QUOTE, run, withMember } from '../fake-member.ts';

const line = (bucket: string, key: string): string => `${JSON.stringify({ bucket, key, value: 'Monday' })}\n`;
const asksForExpiry = ({ url = '' }: IncomingMessage): boolean => url.endsWith('/expiry');

/** Accepts imports and records their bodies. */
function importer(): { readonly answer: RequestListener; readonly came: string[] } {
  const came: string[] = [];
  const answer: RequestListener = (request, response) => {
    if (asksForExpiry(request)) return void response.end('{}');
    void text(request).then(
      (body) => {
        came.push(body);
        response.end(
          JSON.stringify({
            lines: 1,
            written: 1,
            present: 0,
            superseded: 0,
            settings: { written: 0 },
            failures: 0,
            failed: [],
            changed: 0,
          }),
        );
      },
      () => undefined,
    );
  };
  return { answer, came };
}

// @tier ci
test('a backup is refused where another bucket or a column is named', async () => {
  const { answer, came } = importer();
  await withMember(answer, async (dir) => {
    for (const name of ['notes.jsonl', 'notes.txt']) {
      await writeFile(join(dir, name), line('old', 'plan') + line('notes', 'plan'));
      const { code, err } = await run(dir, 'import', join(dir, name), '--bucket', 'old', '--bring-back');
      assert.equal(code, 1);
      assert.match(err, /original buckets.* line 2 names "notes", not "old"; nothing was written/);
    }
    assert.match((await run(dir, 'import', join(dir, 'notes.jsonl'), '--key', 'Number')).err, /can't use --key/);
  });
  assert.deepEqual(came, []);
});

// @tier ci
test('a backup is imported with the name of its own bucket', async () => {
  const { answer, came } = importer();
  const long = line('notes', 'x'.repeat(100_000));
  // The last line is a file part.
  const files = [
    line('notes', 'plan'),
    long.repeat(3).trimEnd(),
    line('notes', 'a') + line('.ringleaf-file-parts', 'b'),
  ];
  await withMember(answer, async (dir) => {
    for (const [at, file] of files.entries()) {
      for (const name of [`${at}.jsonl`, `${at}.txt`]) {
        await writeFile(join(dir, name), file);
        const { code, err } = await run(dir, 'import', join(dir, name), '--bucket', 'notes', '--key', 'key');
        assert.deepEqual([code, err], [0, '']);
      }
    }
    await writeFile(join(dir, 'wide.jsonl'), Buffer.from(`\uFEFF${files[0] ?? ''}`, 'utf16le'));
    assert.equal((await run(dir, 'import', join(dir, 'wide.jsonl'), '--bucket', 'notes')).code, 0);
    await writeFile(join(dir, 'unmarked.txt'), Buffer.from(line('other', 'a'), 'utf16le'));
    const declared = ['--bucket', 'notes', '--type', 'text/plain; charset=utf-16le'];
    assert.match((await run(dir, 'import', join(dir, 'unmarked.txt'), ...declared)).err, /line 1 names "other"/);
  });
  assert.ok(files.every((file, at) => came[2 * at] === file && came[2 * at + 1] === file));
});

// @tier ci
test('an import reports its guesses and omissions', async () => {
  const report = {
    dryRun: false,
    rows: 1,
    written: 1,
    unchanged: 0,
    columns: [],
    failures: [],
    failed: 0,
    charset: 'windows-1252',
    isGuess: true,
    leftOut: { above: [1, 2], totalRow: 9, sheets: ['Legend'] },
  };
  await withMember(
    (request, response) => void request.resume().on('end', () => response.end(JSON.stringify(report))),
    async (dir) => {
      await writeFile(join(dir, 'tools.csv'), 'Name\nSaw\n');
      const { code, out, err } = await run(dir, 'import', join(dir, 'tools.csv'), '--bucket', 'tools');
      assert.equal(code, 0);
      assert.match(err, /guessed the encoding windows-1252.*--type/);
      assert.match(
        out,
        /\nrow 1 stands above.*\nrow 2 stands above.*left out\nrow 9 adds up.*\nsheet Legend is left out\n$/,
      );
    },
  );
});

// @tier ci
test('an import lists the names that look reformatted, and passes on the choice about them', async () => {
  const asked: string[] = [];
  const respelled = [
    { row: 2, name: '7', keys: ['007'] },
    { row: 3, name: '12', keys: ['012'] },
  ];
  await withMember(
    (request, response) => {
      if (asksForExpiry(request)) return void response.end('{}');
      asked.push(request.url ?? '');
      const dryRun = request.url?.includes('dryRun') === true;
      request
        .resume()
        .on('end', () =>
          response.end(
            JSON.stringify({
              dryRun,
              rows: 2,
              written: 2,
              unchanged: 0,
              columns: [],
              failures: [],
              failed: 0,
              respelled,
            }),
          ),
        );
    },
    async (dir) => {
      await writeFile(join(dir, 'tools.csv'), 'No\n7\n12\n');
      const words = ['import', join(dir, 'tools.csv'), '--bucket', 'my tools'];
      assert.match((await run(dir, ...words)).out, /row 2: a spreadsheet may write 007 as 7/);
      for (const option of ['--respelled', '--no-respelled']) assert.equal((await run(dir, ...words, option)).code, 0);
      assert.match((await run(dir, ...words, '--respelled', '--no-respelled')).err, /either --respelled or/);
    },
  );
  assert.deepEqual(
    asked.map((url) => new URL(url, 'http://m').searchParams.get('respelled')),
    [null, 'true', 'false'],
  );
});

// @tier ci
test('an option for another file format is refused', async () => {
  const { answer } = importer();
  await withMember(answer, async (dir) => {
    await writeFile(join(dir, 'notes.jsonl'), line('notes', 'plan'));
    const backup = await run(dir, 'import', join(dir, 'notes.jsonl'), '--respelled');
    assert.equal(backup.code, 1);
    assert.match(backup.err, /^ringleaf: --respelled only applies to spreadsheets, so nothing was done/);
  });
});

test('--bring-back asks for every cell of a spreadsheet', async () => {
  const report = { dryRun: false, rows: 1, written: 1, unchanged: 0, columns: [], failures: [], failed: 0 };
  const urls: unknown[] = [];
  await withMember(
    (request, response) => {
      urls.push(request.url);
      request.resume().on('end', () => response.end(JSON.stringify(report)));
    },
    async (dir) => {
      await writeFile(join(dir, 'tools.csv'), 'Name\nSaw\n');
      const sheet = await run(dir, 'import', join(dir, 'tools.csv'), '--bucket', 'tools', '--bring-back');
      assert.deepEqual([sheet.code, sheet.err], [0, '']);
      assert.match(urls.join(), /bringBack=true/);
    },
  );
});

// @tier ci
test('exporting a backup to a spreadsheet name causes a warning', async () => {
  await withMember(
    (_, response) => response.end(line('notes', 'plan')),
    async (dir) => {
      for (const [name, format] of [
        ['notes.xlsx', 'xlsx'],
        ['notes.csv', 'csv'],
      ] as const) {
        const { code, err } = await run(dir, 'export', 'notes', '--file', join(dir, name));
        assert.equal(code, 0);
        assert.match(
          err,
          new RegExp(
            `${name} is a backup, .*"ringleaf export ${PLAIN_QUOTE}notes${PLAIN_QUOTE} --format ${format}"\\n$`,
          ),
        );
      }
      assert.equal((await run(dir, 'export', 'notes', '--file', join(dir, 'notes.jsonl'))).err, '');
    },
  );
});

// @tier ci
test('an import that the disk refuses may succeed later', async () => {
  const failed = [
    { line: 1, error: { code: 'BAD_REQUEST', message: '' } },
    { line: 2, error: { code: 'STORE_READ_ONLY', message: '' } },
  ];
  for (const [told, code] of [
    [failed, 4],
    [failed.slice(0, 1), 1],
  ] as const) {
    const report = {
      lines: 2,
      written: 0,
      present: 0,
      superseded: 0,
      settings: { written: 0 },
      failures: told.length,
      failed: told,
      changed: 0,
    };
    await withMember(
      (_, response) => response.end(JSON.stringify(report)),
      async (dir) => {
        await writeFile(join(dir, 'notes.jsonl'), line('notes', 'plan'));
        assert.equal((await run(dir, 'import', join(dir, 'notes.jsonl'))).code, code);
      },
    );
  }
});

// @tier ci
test('an export warns of a missing base and of embedded formulas', async () => {
  for (const [headers, warning] of [
    [{ 'x-without-base': '0' }, /^$/],
    [{ 'x-without-base': '2', 'x-formula-risks': '3' }, /3 cells .*--format xlsx.*2 rows .* base/s],
  ] as const) {
    const answer: RequestListener = (_, response) => response.writeHead(200, headers).end('key\n');
    await withMember(answer, async (dir) => {
      const { code, err } = await run(
        dir,
        'export',
        'stock',
        '--format',
        'csv',
        '--base',
        '--file',
        join(dir, 'a.csv'),
      );
      assert.equal(code, 0);
      assert.match(err, warning);
    });
  }
});
