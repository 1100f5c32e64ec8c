/** Files that get the same name on devices that are apart. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { CallName, Params } from '../../main/contract/index.ts';
import { shownTarget } from '../../main/shared/links/targets.ts';
import { shownTitle } from '../../main/shared/meaning/rows.ts';
import type { Client } from '../../renderer/client/client.ts';
import { attachFile } from '../../renderer/content/files/attach.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'lab';
const JSON_TYPE = 'application/json';
const FILE_TYPE = 'application/acad';
const ROW = '{"sheet":"[SDS](SDS.dwg)"}';

/** Replaces what the device sees under the key. */
async function save(device: Device, key: string, contentType: string, value: string): Promise<void> {
  const context = (await device.call('get', { bucket, key, r: 'one' }).catch(() => undefined))?.context;
  await device.call('put', {
    bucket,
    key,
    contentType,
    encoding: 'utf8',
    value,
    fallback: true,
    ...(context && { context }),
  });
}

async function valuesAt(device: Device, key: string): Promise<readonly string[]> {
  const { siblings } = await device.call('get', { bucket, key });
  return siblings.map(({ value, encoding }) => Buffer.from(value ?? '', encoding).toString()).toSorted();
}

/** The title and the contents of the file that each record links to. */
async function filesOf(device: Device, ...keys: readonly string[]): Promise<readonly string[]> {
  const files: string[] = [];
  for (const key of keys) {
    const to = (await device.call('links', { bucket, key })).links[0]?.to ?? assert.fail(`${key} has no file`);
    files.push(`${shownTitle(to.key)}: ${(await valuesAt(device, to.key)).join()}`);
  }
  return files;
}

async function apart(t: TestContext, merging: 'auto' | 'people', prepare?: (ada: Device) => Promise<void>) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('setBucket', { bucket, n: 'all', merging });
  for (const key of ['Acetone', 'Bleach']) await save(ada, key, JSON_TYPE, '{}');
  await prepare?.(ada);
  await team.pass(5_000);
  await team.separate([ada], [ben]);
  await team.pass(30_000);
  const sides = [
    [ada, 'Acetone'],
    [ben, 'Bleach'],
  ] as const;
  /** Writes what release 0.4 writes for an attachment. */
  async function attachByName(): Promise<void> {
    for (const [device, key] of sides) {
      await save(device, 'SDS.dwg', FILE_TYPE, key);
      await save(device, key, JSON_TYPE, ROW);
      await team.pass(1_000);
    }
  }
  const untilSeparate = (second = 'Bleach'): Promise<void> =>
    team.until(async () => {
      assert.deepEqual(await filesOf(ada, 'Acetone', second), ['SDS.dwg: Acetone', 'SDS.dwg: Bleach']);
      assert.deepEqual((await ada.call('conflicts', {})).conflicts, []);
    }, 180_000);
  return { team, ada, ben, sides, attachByName, untilSeparate };
}

test('files of one name that the window attaches apart never share a key', async (t) => {
  const { team, sides, untilSeparate } = await apart(t, 'people');
  for (const [device, key] of sides) {
    const get = (_: object, name: CallName) => (params: Params<CallName>) => device.call(name, params);
    const file = new File([key], 'SDS.dwg', { type: FILE_TYPE });
    const sheet = await attachFile(new Proxy({}, { get }) as Client, { bucket, key }, file);
    await save(device, key, JSON_TYPE, JSON.stringify({ sheet }));
  }
  await team.heal();
  await untilSeparate();
});

test('a link hides the suffix of an attachment, and nothing of a web address', () => {
  const key = 'SDS ~0123456789ab.pdf';
  const url = `https://example.com/${encodeURI(key)}`;
  assert.equal(shownTarget({ kind: 'address', target: encodeURI(key) }), 'SDS.pdf');
  assert.equal(shownTarget({ kind: 'address', target: url }), url);
});

// @tier ci, portable
test('attachments under one key are separated, also after a rename and a teammate’s edit', async (t) => {
  const { team, ada, ben, attachByName, untilSeparate } = await apart(t, 'auto');
  await attachByName();
  await ben.call('move', { from: { bucket, key: 'Bleach' }, to: { bucket, key: 'Chlorine' } });
  await save(ada, 'Bleach', JSON_TYPE, '{"shelf":2}');
  await team.heal();
  await untilSeparate('Chlorine');
});

// @tier ci, portable
test('pictures that took the key of a deleted one are separated', async (t) => {
  const { team, ada, sides } = await apart(t, 'auto', async (device) => {
    const { context } = await device.call('put', {
      bucket,
      key: 'IMG.png',
      contentType: 'image/png',
      encoding: 'utf8',
      value: 'old',
    });
    await device.call('delete', { bucket, key: 'IMG.png', context });
  });
  for (const [device, key] of sides) {
    await save(device, 'IMG.png', 'image/png', key);
    await save(device, `${key}.md`, 'text/markdown', '![IMG](IMG.png)');
  }
  await team.heal();
  await team.until(async () => {
    assert.deepEqual(await filesOf(ada, 'Acetone.md', 'Bleach.md'), ['IMG.png: Acetone', 'IMG.png: Bleach']);
  }, 180_000);
});

// @tier ci
test('after “keep all”, a row gets its file back, and a later link stays', async (t) => {
  const { team, ada, ben, attachByName, untilSeparate } = await apart(t, 'people');
  await attachByName();
  await team.heal();
  await team.until(async () => assert.equal((await valuesAt(ada, 'SDS.dwg')).length, 2));
  await save(ada, 'SDS (ben).dwg', FILE_TYPE, 'Bleach');
  await save(ada, 'SDS.dwg', FILE_TYPE, 'Acetone');
  await team.pass(1_000);
  await save(ben, 'Thinner', JSON_TYPE, ROW);
  await ada.call('setBucket', { bucket, merging: 'auto' });
  await ada.stop();
  await ada.start();
  await untilSeparate();
  assert.deepEqual(await filesOf(ada, 'Thinner'), ['SDS.dwg: Acetone']);
});

for (const [title, prepare] of [
  ['two edits of one file', (ada: Device) => save(ada, 'SDS.dwg', FILE_TYPE, 'first')],
  ['files with a link that could mean either', (ada: Device) => save(ada, 'Thinner', JSON_TYPE, ROW)],
] as const)
  // @tier ci
  test(`${title} remain a conflict`, async (t) => {
    const { team, ada, attachByName } = await apart(t, 'auto', prepare);
    await attachByName();
    await team.heal();
    await team.pass(45_000);
    assert.deepEqual(await valuesAt(ada, 'SDS.dwg'), ['Acetone', 'Bleach']);
  });
