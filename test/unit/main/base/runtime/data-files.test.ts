import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { commitFiles, convertFiles } from '../../../../../main/base/runtime/convert-files.ts';
import { DataFiles, type Line } from '../../../../../main/base/runtime/data-files.ts';
import { FRAME_BLOCK_BYTES, frameStart } from '../../../../../main/base/runtime/frames.ts';
import { DataKey } from '../../../../../storage/cipher/data-key.ts';
import { findPlainText } from '../../../../plain-text.ts';
import { folderWith } from '../../exchange/imports/folders.ts';

const KEY = await DataKey.from(Buffer.alloc(16, 1));
const JOB = 'jobs/move/0123456789abcdef';
const DAMAGED = { code: 'FILE_DAMAGED' };
const TITLE = 'Salaries of the board';

function setUp(t: TestContext, key: DataKey | undefined) {
  const dir = folderWith(t);
  const at = (name: string): string => {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    return join(dir, name);
  };
  const files = new DataFiles(dir, key);
  const log = at(`${JOB}/journal.jsonl`);
  const lines = async (): Promise<Line[]> => {
    const all: Line[] = [];
    for await (const line of files.lines(log)) all.push(line);
    return all;
  };
  const texts = async (): Promise<string[]> => (await lines()).map(({ bytes }) => String(bytes));
  const stage = (toKey: DataKey | undefined) =>
    convertFiles({ dataDir: dir, to: at('staged'), fromKey: files.key, toKey });
  const convert = (toKey: DataKey | undefined) =>
    files.exclusive(async () => {
      const damaged = await stage(toKey);
      await commitFiles(dir, at('staged'));
      files.use(toKey);
      return damaged;
    });
  return { dir, at, files, input: at(`${JOB}/scratch/1`), log, lines, texts, stage, convert };
}

for (const key of [undefined, KEY])
  test(`all writers and readers of ${key ? 'an encrypted' : 'a plain'} file agree at the borders of blocks`, async (t) => {
    const { files, input } = setUp(t, key);
    for (const size of [
      0,
      1,
      FRAME_BLOCK_BYTES - 1,
      FRAME_BLOCK_BYTES,
      FRAME_BLOCK_BYTES + 1,
      2 * FRAME_BLOCK_BYTES,
      17 * FRAME_BLOCK_BYTES + 5,
    ]) {
      const bytes = randomBytes(size);
      const half = size >> 1;
      const check = async (): Promise<void> => {
        const [start, part] = [size >> 2, bytes.subarray(size >> 2, (size >> 2) + half)];
        assert.ok(bytes.equals(await files.read(input)));
        assert.equal(bytes.equals(readFileSync(input)), key === undefined);
        assert.equal(await files.size(input), size);
        assert.ok(part.equals(await files.range(input, { start, length: half })));
        await assert.rejects(files.range(input, { start: 1, length: size + 1 }), DAMAGED);
        const file = files.openBytes(input);
        assert.ok(part.equals(file.read(start, half)) && bytes.equals(file.read(0, size + 1)));
        file.close();
        await files.remove(input);
      };
      await files.replace(input, bytes, { sync: false });
      await check();
      await Promise.all([files.append(input, bytes.subarray(0, half)), files.append(input, bytes.subarray(half))]);
      await check();
      const writer = files.create(input);
      writer.write(bytes.subarray(0, half));
      writer.write(randomBytes(size));
      writer.truncate(half);
      writer.write(bytes.subarray(half));
      writer.end();
      writer.close();
      await check();
    }
  });

test('a cut, changed, reordered, mixed or renamed file is an error, as is another key', async (t) => {
  const { dir, files, input } = setUp(t, KEY);
  const version = async (): Promise<Buffer> => {
    await files.replace(input, randomBytes(2 * FRAME_BLOCK_BYTES + 100));
    return readFileSync(input);
  };
  const [earlier, good] = [await version(), await version()];
  copyFileSync(input, `${input}0`);
  await assert.rejects(files.read(`${input}0`), DAMAGED);
  await assert.rejects(new DataFiles(dir, await DataKey.from(Buffer.alloc(16, 2))).read(input), DAMAGED);
  const frame = (n: number, from = good): Buffer => from.subarray(frameStart(n), frameStart(n + 1));
  const header = good.subarray(0, frameStart(0));
  for (const bad of [
    ...[0, 3, frameStart(0), frameStart(1), frameStart(2), frameStart(2) + 40, -1].map((end) => good.subarray(0, end)),
    ...[3, 10, 500, good.length - 1].map((at) => good.with(at, good[at]! ^ 1)),
    Buffer.concat([header, frame(1), frame(0), frame(2)]),
    Buffer.concat([header, frame(0, earlier), frame(1), frame(2)]),
    Buffer.from(TITLE.repeat(10)),
  ]) {
    writeFileSync(input, bad);
    await assert.rejects(files.read(input), DAMAGED);
  }
});

test('an input is unchanged after an append that fills the disk', async (t) => {
  const { files, input } = setUp(t, KEY);
  await files.append(input, Buffer.from('one'));
  const handle = await open(input);
  await handle.close();
  const write = t.mock.method(Object.getPrototypeOf(handle) as FileHandle, 'write');
  write.mock.mockImplementationOnce(() => {
    writeFileSync(input, Buffer.concat([readFileSync(input).subarray(0, frameStart(0)), randomBytes(500)]));
    return Promise.reject(new Error('ENOSPC'));
  });
  await assert.rejects(files.append(input, randomBytes(1_000)), /ENOSPC/);
  await files.append(input, Buffer.from(' two'));
  assert.equal(String(await files.read(input)), 'one two');
});

test('a log continues after a line that is torn at any byte', async (t) => {
  const { files, log, texts } = setUp(t, KEY);
  await files.appendLines(log, ['first']);
  const { size } = statSync(log);
  for (let kept = 0; kept < size; kept += 1) {
    truncateSync(log, size);
    await files.appendLines(log, ['a torn line']);
    truncateSync(log, size + kept);
    await files.appendLines(log, ['next', 'last']);
    assert.deepEqual(await texts(), ['first', 'next', 'last']);
  }
});

test('a line is erased in place, and is valid nowhere else', async (t) => {
  const { files, log, lines, texts } = setUp(t, KEY);
  await files.appendLines(log, ['one', 'two', 'three']);
  const [before, [, two, three]] = [readFileSync(log), await lines()];
  await Promise.all([files.eraseLines(log, (line) => String(line) === 'two'), files.appendLines(log, ['four'])]);
  assert.match(readFileSync(log, 'utf8'), /^\n\S+\n +\n\S+\n\S+$/);
  assert.deepEqual([await files.lineAt(log, two!), await files.lineAt(log, three!)].map(String), ['', 'three']);
  writeFileSync(log, before, { flag: 'a' });
  assert.deepEqual(await texts(), ['one', 'three', 'four']);
});

test('files of the first format stay readable', async (t) => {
  const { at, files, log, texts } = setUp(t, KEY);
  writeFileSync(
    at('names.json'),
    'UkxGMYqv9D/a6YBuG10i0mltFglpnh06vsJozWHA6cIfKaiIn+ijgPhpQ4Kue1O/NE8puijSXYU+8nII7oY=',
    'base64',
  );
  writeFileSync(log, '\nRLF1n3L+vnGns4oLf5DotPYxfgP6Qx3yefNX1T4MgKmAtRYEPJroMzSWTq4R');
  assert.deepEqual([String(await files.read(at('names.json'))), await texts()], ['{}', ['{}']]);
});

test('an unlisted name and a locked folder are refused', async (t) => {
  const { dir, at, files, input, log } = setUp(t, undefined);
  for (const path of [at('new.json'), join(dir, '..', 'names.json'), log])
    await assert.rejects(files.replace(path, TITLE), /does not list/);
  await assert.rejects(DataFiles.locked(dir).replace(input, TITLE), /locked/);
  assert.deepEqual(findPlainText(dir, [TITLE]), []);
});

test('a conversion covers the listed files in both directions, and no others', async (t) => {
  const { dir, at, files, log, texts, convert } = setUp(t, undefined);
  const own = ['team.charter', 'names.json.unreadable-1', 'editing/0a.json', `${JOB}/job.json`, `${JOB}/scratch/a/1`];
  const others = ['cert.pem', 'export/names.json', 'editing/0a/a.json', 'jobs/2026/May/a.json', 'identity.key'];
  for (const name of [...own, '.ringleaf-0123456789ab.tmp', 'activity.json.new']) writeFileSync(at(name), TITLE);
  for (const name of others) writeFileSync(at(name), name);
  await files.appendLines(log, [TITLE, 'two']);
  await convert(KEY);
  assert.deepEqual(findPlainText(dir, [TITLE]), []);
  assert.deepEqual(await texts(), [TITLE, 'two']);
  for (const name of others) assert.equal(readFileSync(at(name), 'utf8'), name);
  writeFileSync(at('relay.json'), 'damaged');
  assert.deepEqual(await convert(undefined), ['relay.json']);
  assert.equal(readFileSync(at('relay.json'), 'utf8'), 'damaged');
  for (const name of own) assert.equal(readFileSync(at(name), 'utf8'), TITLE);
  assert.equal(readFileSync(log, 'utf8'), `\n${TITLE}\ntwo`);
});

test('writes before and during a conversion are kept and encrypted', async (t) => {
  const { dir, files, log, texts, convert } = setUp(t, undefined);
  const write = () => files.appendLines(log, [TITLE]).then(() => files.key);
  const [keyBefore, , keyDuring] = await Promise.all([write(), convert(KEY), write()]);
  assert.deepEqual([keyBefore, keyDuring], [undefined, KEY]);
  assert.deepEqual([await texts(), findPlainText(dir, [TITLE])], [[TITLE, TITLE], []]);
});

test('an interrupted commit can be repeated, and brings no deleted file back', async (t) => {
  const { dir, at, stage } = setUp(t, undefined);
  for (const name of ['names.json', 'tokens.json', 'backups.json']) writeFileSync(at(name), TITLE);
  await stage(KEY);
  renameSync(at('staged/names.json'), at('names.json'));
  rmSync(at('backups.json'));
  await commitFiles(dir, at('staged'));
  await commitFiles(dir, at('staged'));
  for (const name of ['names.json', 'tokens.json'])
    assert.equal(String(await new DataFiles(dir, KEY).read(at(name))), TITLE);
  assert.ok(!existsSync(at('backups.json')) && !existsSync(at('staged')));
});
