/** The pictures of a note go to the Trash with it, and return with it. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { deleteAgain } from '../../renderer/workspace/history/undo.ts';
import { TIMEOUT } from '../patience.ts';
import { readLargeFile, storeLargeFile } from './large-files.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const bucket = 'Desk';
const TYPES: Record<string, string> = { md: 'text/markdown', png: 'image/png', pdf: 'application/pdf' };
const ROOF = '![](roof.png)\n\nLeaks';

const at = (key: string) => ({ bucket, key });
const inWindow = (key: string) => ({ ...at(key), withPictures: true });
const finish = (device: Device, { id }: { readonly id: string }) => device.call('awaitJob', { id });

/** Replaces what the device sees under the key. */
async function save(device: Device, key: string, value = key, name = at(key)): Promise<void> {
  const context = (await device.call('get', { ...name, r: 'one' }).catch(() => undefined))?.context;
  const contentType = TYPES[key.split('.').at(-1)!] ?? 'application/json';
  await device.call('put', {
    ...name,
    value,
    encoding: 'utf8',
    contentType,
    fallback: true,
    ...(context && { context }),
  });
}

async function deleteItems(device: Device, ...keys: string[]) {
  const items = keys.map((key) => ({ ...at(key), folder: key.endsWith('/') }));
  return finish(device, await device.call('startDeletion', { items, withPictures: true }));
}

/** The folder has exactly these keys, also after the members have had time to change their minds. */
async function assertSettles(team: VirtualTeam, device: Device, expected: readonly string[]): Promise<void> {
  const check = async (): Promise<void> => {
    const { keys } = await device.call('keys', { bucket });
    assert.deepEqual(
      keys.map(({ key, siblings }) => (key.endsWith('.png') && siblings > 1 ? `${key} in conflict` : key)),
      expected,
    );
  };
  await team.until(check, 90_000);
  await team.pass(20_000);
  await check();
}

async function withRoof(t: TestContext, folder = '') {
  const all = await formTeam(t, ['ada', 'ben'], { partitions: 4 });
  await all.ada.call('beginBucket', { bucket });
  await save(all.ada, `${folder}roof.png`);
  await save(all.ada, `${folder}Roof.md`, ROOF);
  await all.team.pass(5_000);
  return all;
}

test('a note takes only the pictures that nothing else links to', TIMEOUT, async (t) => {
  const { team, ada, ben } = await withRoof(t);
  for (const key of ['shared.png', 'cell.png', 'offer.pdf', 'loose.png']) await save(ada, key);
  await save(ada, 'Roof.md', `${ROOF} ![[shared.png]] ![](cell.png) [Offer](offer.pdf)`);
  await save(ada, 'Other.md', '![](/Desk/shared.png)', { bucket: 'Elsewhere', key: 'Other.md' });
  await save(ada, 'Tile', '{"photo":"![](cell.png)"}');
  const staying = ['Tile', 'cell.png', 'loose.png', 'offer.pdf'];

  await ada.call('deleteRecord', inWindow('Roof.md'));
  await assertSettles(team, ben, [...staying, 'shared.png']);
  await ben.call('undelete', at('Roof.md'));
  await assertSettles(team, ada, ['Roof.md', ...staying, 'roof.png', 'shared.png']);
});

test('a program’s deletion takes no picture', TIMEOUT, async (t) => {
  const { team, ada } = await withRoof(t);
  await ada.call('delete', { ...at('Roof.md'), context: (await ada.call('get', at('Roof.md'))).context });
  await assertSettles(team, ada, ['roof.png']);
  await ada.call('undelete', at('Roof.md'));
  await finish(ada, await ada.call('startDeletion', { items: [at('Roof.md')] }));
  await assertSettles(team, ada, ['roof.png']);
});

test('a selection takes the pictures that it shares, and so does its redo', TIMEOUT, async (t) => {
  const { team, ada } = await withRoof(t);
  await save(ada, 'Shed.md', ROOF);
  const job = await deleteItems(ada, 'Roof.md', 'Shed.md');
  assert.deepEqual([job.done, job.total], [2, 2]);
  await assertSettles(team, ada, []);
  const undo = await finish(ada, await ada.call('undoJob', { id: job.id }));
  await assertSettles(team, ada, ['Roof.md', 'Shed.md', 'roof.png']);
  await finish(ada, await ada.call('undoJob', { id: undo.id }));
  await assertSettles(team, ada, []);
});

test('an undo returns only the pictures that went with the note', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], { partitions: 4 });
  const text = `${ROOF} ![](unwanted.png)`;
  for (const key of ['roof.png', 'unwanted.png']) await save(ada, key);
  await save(ada, 'Roof.md', text);
  await ada.call('deleteRecord', inWindow('unwanted.png'));
  const { context } = await ada.call('get', at('Roof.md'));
  await ada.call('delete', { ...at('Roof.md'), context, withPictures: true });
  await assertSettles(team, ada, []);
  await save(ada, 'Roof.md', text);
  await assertSettles(team, ada, ['Roof.md', 'roof.png']);
});

test('the undo of a restore takes pictures with a proof, and deletes the others for good', TIMEOUT, async (t) => {
  const { team, ada } = await withRoof(t);
  for (const key of ['shared.png', 'unwanted.png']) await save(ada, key);
  await save(ada, 'Roof.md', `${ROOF} ![](shared.png) ![](unwanted.png)`);
  await save(ada, 'Shed.md', '![](unwanted.png)');
  for (const key of ['unwanted.png', 'Roof.md']) await ada.call('deleteRecord', inWindow(key));
  await assertSettles(team, ada, ['Shed.md']);
  const { undeleted } = await ada.call('undelete', at('Roof.md'));
  await save(ada, 'Tiles.md', '![](shared.png)');
  const { context } = await ada.call('get', at('shared.png'));
  await deleteAgain({ delete: (params) => ada.call('delete', params) }, undeleted);
  await assertSettles(team, ada, ['Shed.md', 'Tiles.md', 'shared.png']);
  assert.equal((await ada.call('get', at('shared.png'))).context, context, 'the shared picture was never deleted');
});

test('a new note gets a deleted note’s picture by linking to it, and not by its title', TIMEOUT, async (t) => {
  const { team, ada, ben } = await withRoof(t);
  await ada.call('deleteRecord', inWindow('Roof.md'));
  await assertSettles(team, ben, []);
  await ben.call('put', { ...at('Roof.md'), value: 'New', encoding: 'utf8', contentType: 'text/markdown' });
  await assertSettles(team, ada, ['Roof.md']);
  await save(ben, 'Pasted.md', ROOF);
  await assertSettles(team, ada, ['Pasted.md', 'Roof.md', 'roof.png']);
});

for (const [title, change, expected] of [
  ['an edit', (ben: Device) => save(ben, 'Roof.md', `${ROOF} again`), ['Roof.md', 'gutter.png', 'roof.png']],
  [
    'a rename',
    (ben: Device) => ben.call('move', { from: at('Roof.md'), to: at('Tiles.md') }),
    ['Tiles.md', 'gutter.png', 'roof.png'],
  ],
  ['a link in another note', (ben: Device) => save(ben, 'Shed.md', ROOF), ['Shed.md', 'roof.png']],
] as const)
  test(`pictures return after ${title} made apart`, TIMEOUT, async (t) => {
    const { team, ada, ben } = await withRoof(t);
    await team.separate([ada], [ben]);
    await team.pass(30_000);
    await save(ada, 'gutter.png');
    await save(ada, 'Roof.md', `![](gutter.png)\n\n${ROOF}`);
    await ada.call('deleteRecord', inWindow('Roof.md'));
    await assertSettles(team, ada, []);
    await change(ben);
    await team.heal();
    await assertSettles(team, ada, expected);
  });

// @tier ci
test('a note that survives the deletion of its folder keeps its pictures', TIMEOUT, async (t) => {
  const { team, ada, ben } = await withRoof(t, 'old/');
  await save(ada, 'old/loose.png');
  const first = await deleteItems(ada, 'old/');
  await assertSettles(team, ben, []);
  assert.deepEqual((await finish(ada, await ada.call('undoJob', { id: first.id }))).failures, []);
  await assertSettles(team, ben, ['old/Roof.md', 'old/loose.png', 'old/roof.png']);

  await team.separate([ada], [ben]);
  await team.pass(30_000);
  await deleteItems(ada, 'old/');
  await save(ben, 'old/Roof.md', `${ROOF} again`);
  await team.heal();
  await assertSettles(team, ada, ['old/Roof.md', 'old/roof.png']);
});

// @tier ci
test('a crash right after the deletion leaves no picture behind', TIMEOUT, async (t) => {
  const { team, ada } = await withRoof(t);
  await team.run(ada.member.dispatch.call('deleteRecord', inWindow('Roof.md')).then(() => void ada.store.close()));
  await ada.crash();
  await ada.start();
  await assertSettles(team, ada, []);
});

// @tier ci
test('with more members than copies, pictures go only on the owners’ word', TIMEOUT, async (t) => {
  const { team, ada, ben, cy } = await formTeam(t, ['ada', 'ben', 'cy', 'di', 'ed', 'flo'], { partitions: 8 });
  await ada.call('beginBucket', { bucket });
  for (const name of ['a', 'b', 'c']) {
    await save(ada, `${name}.png`);
    await save(ada, `${name}.md`, `![](${name}.png)`);
  }
  const { ownership } = ada.member.backend.activeSession.membership;
  const key = [...'abcdefghijklmnop'].map((name) => `${name}.md`).find((one) => !ownership.owns('ring', one))!;
  await save(ada, key, '![](/Desk/a.png)', { bucket: 'ring', key });
  await team.pass(30_000);
  await deleteItems(ada, 'a.md', 'b.md');
  await assertSettles(team, cy, ['a.png', 'c.md', 'c.png']);

  await team.separate([ada, ben]);
  await team.pass(30_000);
  await ada.call('deleteRecord', inWindow('c.md'));
  await team.pass(30_000);
  await team.heal();
  await assertSettles(team, cy, ['a.png', 'c.png']);
});

for (const isEdited of [false, true])
  // @tier ci
  test(
    `pictures share the fate of a note that is ${isEdited ? 'edited' : 'unchanged'} in a folder that moves apart`,
    TIMEOUT,
    async (t) => {
      const { team, ada, ben } = await withRoof(t, 'old/');
      await team.separate([ada], [ben]);
      await team.pass(30_000);
      await ada.call('deleteRecord', inWindow('old/Roof.md'));
      await ben.call('move', { from: at('old/'), to: at('new/'), folder: true });
      if (isEdited) await save(ben, 'new/Roof.md', `${ROOF} again`);
      await team.heal();
      await assertSettles(team, ada, isEdited ? ['new/Roof.md', 'new/roof.png'] : []);
    },
  );

// @tier ci
test('a restore to an earlier time returns a note’s pictures, also large ones', TIMEOUT, async (t) => {
  const { team, ada, ben } = await withRoof(t);
  const bytes = Buffer.alloc(1_500_000, 7);
  await save(ada, 'Roof.md', `${ROOF} ![](scan.png)`);
  const manifest = await storeLargeFile(team, ada, at('scan.png'), bytes, 'image/png');
  const earlier = new Date(team.clock.wallMs()).toISOString();
  await team.pass(1_000);
  await ada.call('deleteRecord', inWindow('Roof.md'));
  await assertSettles(team, ben, []);
  const preview = await finish(ben, await ben.call('previewRestore', { bucket, at: earlier }));
  await ben.call('restoreBucket', { bucket, at: earlier, prefix: 'Roof' });
  await assertSettles(team, ada, ['Roof.md', 'roof.png', 'scan.png']);
  assert.deepEqual(await readLargeFile(team, ben, manifest), bytes);
  const job = await finish(ben, await ben.call('runRestore', { id: preview.id }));
  assert.partialDeepStrictEqual(job, { details: { restored: 0, skips: 0 } });
});

// @tier ci
test('a merge that chooses the deletion takes the pictures again', TIMEOUT, async (t) => {
  const { team, ada, ben } = await withRoof(t);
  const { context: base } = await ben.call('get', at('Roof.md'));
  await ada.call('deleteRecord', inWindow('Roof.md'));
  await assertSettles(team, ada, []);
  const edit = { value: `${ROOF} again`, encoding: 'utf8', contentType: 'text/markdown', context: base } as const;
  await ben.call('put', { ...at('Roof.md'), ...edit });
  await assertSettles(team, ada, ['Roof.md', 'roof.png']);
  const { context } = await ada.call('get', at('Roof.md'));
  const records = [{ key: 'Roof.md', context, merge: null, withPictures: true }];
  await finish(ada, await ada.call('startTableChange', { bucket, records }));
  await assertSettles(team, ben, []);
});
