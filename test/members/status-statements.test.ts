/** The facts behind what the window says about copies, sizes and merges. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { buildActivityLines } from '../../renderer/status/diagnostics/activity-lines.ts';
import { formTeam } from './virtual-team.ts';

const name = { bucket: 'notes', key: 'Plan' };
const note = { ...name, contentType: 'text/markdown', encoding: 'utf8' } as const;

test('with one of three devices off, the status says that another device has the edit', async (t) => {
  const { team, ada, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await cleo.stop();
  await ada.call('put', { ...note, value: 'Roof' });
  await team.until(async () => assert.equal((await ada.call('status', {})).closing.verdict, 'waiting'));
  const { words, detail } = (await ada.call('status', {})).closing;
  assert.equal(words, 'Also on another device');
  assert.doesNotMatch(detail, /bucket/);
});

test('the size of a folder includes its small files and notes', async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  const { bucket } = name;
  await ada.call('put', { ...note, value: 'Roof' });
  for (const [key, contentType] of Object.entries({ 'a.pdf': 'application/pdf', 'b.png': 'image/png' }))
    await ada.call('put', { bucket, key, contentType, encoding: 'utf8', value: 'x'.repeat(100) });
  assert.deepEqual(await ada.call('folderFiles', { bucket }), { bucket, bytes: 0, totalBytes: 204, bytesMax: null });
});

test('a merge that deletes a note is listed as a deletion, also after a restart', async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  for (const value of ['Roof', 'Wall']) await ada.call('put', { ...note, value });
  await ada.call('delete', { ...name, context: (await ada.call('get', name)).context });
  await ada.stop();
  await ada.start();
  const { entries } = await ada.call('activity', {});
  const names = { self: (await ada.call('status', {})).memberId, nameOf: String, personOf: String, writerOf: String };
  assert.match(buildActivityLines(entries, names, new Set(), 'Plan')[0]?.words ?? '', /^You deleted /);
});

test('a device that has just joined soon lists all conflicts', async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('put', { ...note, value: 'Roof' });
  const ben = await team.join('ben', ada);
  await team.until(async () => assert.deepEqual((await ben.call('conflicts', {})).partial ?? [], []), 5_000);
});
