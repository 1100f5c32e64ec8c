/** `.gitignore` in the mirrors, imports and exports of whole members. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'code';

function write(dir: string, files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, path)), { recursive: true });
    writeFileSync(join(dir, path), text);
  }
}

test('a secret stays out when a teammate deletes .gitignore, also in a new mirror', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan'], { partitions: 4 });
  const at = ({ name }: Device, path = ''): string => join(team.dir, `${name}-disk`, path);
  const sync = async (device: Device) =>
    (await device.call('startMirror', { bucket, dir: at(device) })).problems.map(({ name }) => name);
  write(at(ada), { '.gitignore': '.env\n', '.env': 'secret', 'a.md': 'a', '.git/HEAD': '' });
  assert.deepEqual([await sync(ada), await sync(ben)], [[], []]);
  assert.deepEqual([existsSync(at(ben, 'a.md')), existsSync(at(ben, '.env'))], [true, false]);

  rmSync(at(ben, '.gitignore'));
  await team.until(async () => assert.deepEqual([await sync(ben), await sync(ada)], [[], ['.env']]));
  await ada.call('stopMirror', { bucket });
  await ada.stop();
  await ada.start();
  assert.deepEqual([await sync(ada), await sync(ben), existsSync(at(ben, '.env'))], [['.env'], [], false]);

  write(at(ada), { '.ringleafignore': '!.env' });
  assert.deepEqual([await sync(ada), await sync(ben)], [[], []]);
  assert.equal(readFileSync(at(ben, '.env'), 'utf8'), 'secret');
});
