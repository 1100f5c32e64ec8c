// @tier ci, portable
/** A real member that stores an internal bucket of a later release. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { exportLines } from '../../../../../main/exchange/backup/transfer-export.ts';
import type { ApiEvent } from '../../../../../main/contract/index.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';
import { openedMember } from '../../data/columns/lone-member.ts';

const LATER = '.ringleaf-later';

test('MB-176 an internal bucket of a later release is in no list, and in the backup', async () => {
  const { member, engine } = await openedMember();
  const events: ApiEvent[] = [];
  member.onEvent((event) => events.push(event));
  for (const bucket of [LATER, 'notes']) {
    const put = (key: string, value: string) =>
      member.call('put', { bucket, key, value, encoding: 'utf8', contentType: 'text/markdown' });
    await member.call('delete', { bucket, key: 'Gone', context: (await put('Gone', 'old')).context });
    for (const value of ['walnut #oak', 'walnut #pine']) await put('Plan', value);
  }
  await soon(async () => {
    const { hits, complete } = await member.call('search', { q: 'walnut' });
    assert.ok(complete && hits.some(({ bucket }) => bucket === 'notes'));
  });

  const lists = {
    events,
    buckets: await member.call('buckets', {}),
    conflicts: await member.call('conflicts', {}),
    search: await member.call('search', { q: 'walnut' }),
    activity: await member.call('activity', {}),
    space: await member.call('space', {}),
  };
  const naming = (bucket: string): string[] =>
    Object.entries(lists).flatMap(([name, list]) => (JSON.stringify(list).includes(`"${bucket}"`) ? name : []));
  assert.deepEqual([naming(LATER), naming('notes')], [[], Object.keys(lists)]);
  const { counts } = await member.call('status', {});
  assert.deepEqual([counts.keys, counts.siblings], [1, 1]);
  assert.deepEqual(await member.call('trashContents', {}), await member.call('trashContents', { bucket: 'notes' }));

  const lines: string[] = [];
  for await (const { text } of exportLines(engine, undefined)) lines.push(text);
  assert.equal(lines.filter((line) => line.includes(`"bucket":"${LATER}","key"`)).length, 2);
});
