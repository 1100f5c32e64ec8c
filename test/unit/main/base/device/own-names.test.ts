import assert from 'node:assert/strict';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';
import { OwnNames } from '../../../../../main/base/device/own-names.ts';
import { DataFiles } from '../../../../../main/base/runtime/data-files.ts';
import { removeDir, temporaryDir } from '../../../../cluster/harness/member-harness.ts';

const HOST = parseStartOptions([], {}).name;

async function inDir(
  run: (
    dir: string,
    open: (argv?: readonly string[], env?: Record<string, string>) => Promise<OwnNames>,
  ) => Promise<void>,
): Promise<void> {
  const dir = await temporaryDir();
  try {
    await run(dir, (argv = [], env = {}) => OwnNames.open(new DataFiles(dir), parseStartOptions(argv, env)));
  } finally {
    await removeDir(dir);
  }
}

test('MB-35 an unnamed device has its host’s name and no file', async () => {
  await inDir(async (dir, open) => {
    assert.deepEqual((await open()).current, { name: HOST, person: undefined });
    assert.deepEqual((await open(['--name', 'Desk'])).current, { name: 'Desk', person: undefined });
    await assert.rejects(readFile(join(dir, 'names.json')), { code: 'ENOENT' });
    assert.equal((await open()).current.name, HOST, 'a name from the command line must not persist');
  });
});

test('MB-35 changed names persist, but the command line wins at startup', async () => {
  await inDir(async (_, open) => {
    const names = await open();
    await names.save({ person: 'Anna Berg' });
    await names.save({ name: 'Front desk' });
    assert.deepEqual(names.current, { name: 'Front desk', person: 'Anna Berg' });
    assert.deepEqual((await open()).current, names.current);
    assert.deepEqual((await open(['--name', 'NAS', '--person', ' Ben '])).current, { name: 'NAS', person: 'Ben' });
    assert.deepEqual((await open()).current, { name: 'Front desk', person: 'Ben' });
    assert.deepEqual((await open([], { RINGLEAF_PERSON: 'Cleo' })).current.person, 'Cleo');
    assert.deepEqual(
      (await open([], { RINGLEAF_PERSON: '' })).current.person,
      'Cleo',
      'an empty variable must be ignored',
    );
    assert.deepEqual((await open(['--person', ''])).current, { name: 'Front desk', person: undefined });
    assert.deepEqual((await open()).current, { name: 'Front desk', person: undefined });
    await (await open()).save({ person: null });
    assert.deepEqual((await open()).current, { name: 'Front desk', person: undefined });
  });
});

test('MB-35 a file with invalid names does not stop the start', async () => {
  await inDir(async (dir, open) => {
    for (const text of [
      '',
      'nonsense',
      '[]',
      '{"name":7}',
      '{"person":"\\u202eannA"}',
      '{"name":""}',
      `{"name":"${'x'.repeat(129)}"}`,
      '{"__proto__":{"person":"Eve"}}',
    ]) {
      await writeFile(join(dir, 'names.json'), text);
      assert.deepEqual((await open()).current, { name: HOST, person: undefined }, text);
    }
  });
});

test('MB-35 a name that failed to save is saved later', async () => {
  await inDir(async (dir, open) => {
    const names = await open();
    await mkdir(join(dir, 'names.json'));
    await assert.rejects(names.save({ person: 'Anna' }));
    assert.equal(names.current.person, 'Anna');
    await rm(join(dir, 'names.json'), { recursive: true });
    await names.save({ person: 'Anna' });
    assert.equal((await open()).current.person, 'Anna');
  });
});

test('MB-35 an invalid person is refused at the start', () => {
  for (const text of ['a\u0007', '\u202eannA', 'x'.repeat(129), 'a\nb', '\u2066a'])
    assert.throws(() => parseStartOptions(['--person', text], {}), { exitCode: 1, message: /--person/ });
  assert.equal(
    parseStartOptions(['--person', ' Ju\u0301lia '], {}).person,
    'J\u00falia',
    'the name must be trimmed and normalized to NFC',
  );
  assert.throws(() => parseStartOptions(['--person', 'a', '--person', 'b'], {}), { exitCode: 1, message: /--person/ });
});
