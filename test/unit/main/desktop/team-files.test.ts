import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pageRequestOf } from '../../../../main/desktop/page-request.ts';
import { TeamFiles, teamFileOf } from '../../../../main/desktop/team-files.ts';

const PART_BYTES = 100;
const BYTES = Buffer.from(Uint8Array.from({ length: 1_050 }, (_, at) => at % 251));
const FILE = { bucket: 'b', key: 'manuals/Lift & Öl.pdf', dot: 'a:1', size: '1050', contentType: 'application/pdf' };

const addressOf = (change: object = {}): string =>
  `app://ringleaf/files/?${String(new URLSearchParams({ ...FILE, ...change }))}`;

function shell(fails = Infinity): { readonly files: TeamFiles; readonly asked: number[] } {
  const asked: number[] = [];
  const files = new TeamFiles(({ key, offset }) => {
    assert.equal(key, FILE.key);
    asked.push(offset);
    if (offset >= fails) return Promise.reject(new Error('Part 3 is on Ben’s laptop.'));
    return Promise.resolve(BYTES.subarray(offset, (Math.floor(offset / PART_BYTES) + 1) * PART_BYTES));
  });
  return { files, asked };
}

const ask = (files: TeamFiles, range?: string): Response =>
  files.answer({ url: addressOf(), headers: new Headers(range === undefined ? {} : { range }) }) ??
  assert.fail('no file');

test('a download gets the whole file, a video its range', async () => {
  const { files, asked } = shell();
  const whole = ask(files);
  assert.deepEqual(
    [whole.status, whole.headers.get('content-length'), whole.headers.get('content-type')],
    [200, '1050', 'application/pdf'],
  );
  assert.ok(Buffer.from(await whole.arrayBuffer()).equals(BYTES));
  assert.deepEqual(
    asked,
    Array.from({ length: 11 }, (_, part) => part * PART_BYTES),
    'no part is read twice',
  );
  for (const [range, start, end] of [
    ['bytes=250-', 250, 1_050],
    ['bytes=0-0', 0, 1],
    ['bytes=199-420', 199, 421],
    ['bytes=1000-9999', 1_000, 1_050],
  ] as const) {
    const part = ask(files, range);
    assert.deepEqual([part.status, part.headers.get('content-range')], [206, `bytes ${start}-${end - 1}/1050`]);
    assert.ok(Buffer.from(await part.arrayBuffer()).equals(BYTES.subarray(start, end)), range);
  }
});

test('a cancelled read fetches only a few more parts', async () => {
  const { files, asked } = shell();
  const reader = ask(files).body?.getReader() ?? assert.fail('no body');
  await reader.read();
  await reader.cancel();
  assert.ok(asked.length <= 2, String(asked));
});

test('a read error is remembered by URL', async () => {
  const { files } = shell(200);
  await assert.rejects(ask(files).arrayBuffer());
  assert.equal(files.errorAt(addressOf()), 'Part 3 is on Ben’s laptop.');
  ask(files);
  assert.equal(files.errorAt(addressOf()), '');
});

test('only valid file URLs are served', () => {
  assert.deepEqual(teamFileOf(addressOf()), { ...FILE, size: 1_050 });
  assert.equal(teamFileOf(addressOf({ contentType: 'a\nSet-Cookie: b' }))?.contentType, 'application/octet-stream');
  for (const url of [
    'app://ringleaf/',
    'app://ringleaf/files/x.js',
    'app://other/files/?bucket=b',
    addressOf({ size: '-1' }),
    addressOf({ dot: '' }),
    addressOf({ key: 'a'.repeat(20_000) }),
  ]) {
    assert.equal(teamFileOf(url), null, url.slice(0, 60));
  }
  for (const type of ['open-file', 'stop-file']) {
    for (const url of [addressOf(), 'blob:app://ringleaf/1'])
      assert.deepEqual(pageRequestOf({ type, url }), { type, url });
    for (const url of ['https://example.org/x.pdf', 'file:///etc/passwd', `blob:${'a'.repeat(300)}`])
      assert.equal(pageRequestOf({ type, url }), null, url.slice(0, 40));
  }
});
