/** The sample data of `whole-answers.test.ts`. It gives every reading route something to lose. */
import assert from 'node:assert/strict';
import { PART_BYTES } from '../../main/base/formats/manifest.ts';
import { addDays, dayAt } from '../../main/shared/days.ts';
import { sendParts } from '../send-parts.ts';
import type { Device, VirtualTeam } from './virtual-team.ts';

/** They begin without settings, as a program's buckets do. `solo` has one key, so most members have never stored it. */
export const BUCKETS = ['notes', 'stock', 'tickets', 'solo'];
/** The keys that requests name are all in this partition, so one offline device affects all of these requests. */
const PARTITION = 0;
/** The user of every device. */
export const PERSON = 'Ada';

const ITEMS = 6;

export type Sample = Awaited<ReturnType<typeof writeSample>>;

/** Another person writes everything, which fills the inbox of `PERSON`. */
export async function writeSample(team: VirtualTeam, writer: Device) {
  const put = (bucket: string, key: string, value: string | object, more: object = {}) => {
    const content =
      typeof value === 'string'
        ? { value, contentType: 'text/markdown' }
        : { value: JSON.stringify(value), contentType: 'application/json' };
    return writer.call('put', { bucket, key, encoding: 'utf8', ...content, ...more });
  };
  const keyIn = async (bucket: string, pattern: string): Promise<string> => {
    for (let number = 100; number < 1_000; number += 1) {
      const key = pattern.replace('#', String(number));
      if ((await writer.call('placement', { bucket, key })).partition === PARTITION) return key;
    }
    return assert.fail(`no key like ${pattern} is in the partition`);
  };
  const keysLike = async (bucket: string, pattern: string): Promise<[string, ...string[]]> => [
    await keyIn(bucket, pattern),
    ...Array.from({ length: ITEMS - 1 }, (_, at) => pattern.replace('#', String(at))),
  ];
  const day = (days: number): string => addDays(dayAt(team.clock.wallMs()), days);

  await writer.call('rename', { person: 'Ben' });
  await writer.call('mergePeople', { from: 'Adah', to: PERSON });
  await writer.call('beginBucket', { bucket: 'folder' });
  await put('solo', await keyIn('solo', 'Only#.md'), 'One harvest #rare [[/folder/Index]]');

  const notes = await keysLike('notes', 'Note#.md');
  const images = await keysLike('notes', 'Image#.png');
  const [note] = notes;
  await put('folder', 'Index.md', `The harvest #fruit [[/notes/${note}]]`);
  for (const key of images) await put('notes', key, `Pixels of ${key}`, { contentType: 'image/png' });
  for (const [at, key] of notes.entries()) {
    const { context } = await put('notes', key, 'Draft');
    await put('notes', key, `A harvest #fruit [[${note}]] [[/folder/Index]] ![[${images[at]}]]`, { context });
    await writer.call('addComment', { bucket: 'notes', key, text: 'Ripe?', mentions: [PERSON] });
    await team.pass(10);
  }
  const moved = await keyIn('notes', 'Moved#.md');
  await put('notes', 'Former.md', 'On the move');
  const [movedId] = (await writer.call('recordIds', { bucket: 'notes', keys: ['Former.md'] })).ids;
  await writer.call('move', { from: { bucket: 'notes', key: 'Former.md' }, to: { bucket: 'notes', key: moved } });
  for (const key of await keysLike('notes', 'Disputed#.md'))
    for (const text of ['Yes', 'No']) await put('notes', key, text);
  const deleted = [];
  for (const key of await keysLike('notes', 'Deleted#.md'))
    deleted.push({ bucket: 'notes', key, context: (await put('notes', key, 'Obsolete')).context });
  await team.pass(100);
  const beforeDeletions = new Date(team.clock.wallMs()).toISOString();
  await team.pass(100);
  for (const deletion of deleted) await writer.call('delete', deletion);

  const bucket = 'stock';
  // Columns would give a bucket without settings a copy on every device.
  await writer.call('setBucket', { bucket, n: 3 });
  await writer.call('setFolderTitle', { bucket, title: 'Tools' });
  await writer.call('setTeamTitle', { title: 'Joinery' });
  await writer.call('setColumns', {
    bucket,
    columns: [
      { field: 'name', label: 'Name', kind: 'text', role: 'title' },
      { field: 'count', label: 'Count', kind: 'count' },
      { field: 'room', label: 'Room', kind: 'choice', choices: ['Barn'] },
      { field: 'day', label: 'Day', kind: 'date', reminder: { daysBefore: 3 } },
      { field: 'who', label: 'Who', kind: 'person' },
      { field: 'needs', label: 'Needs', kind: 'link', folder: bucket },
    ],
  });
  const calendar = { name: 'Week', layout: 'calendar', by: 'day', resource: 'room' } as const;
  await writer.call('changeSchema', { bucket, changes: [{ view: 'week', set: calendar }] });
  const rows = await keysLike(bucket, 'Row#');
  const [row, ...otherRows] = rows;
  // Each day has two bookings of the room.
  const booking = (at: number) => ({ count: 1, room: 'Barn', day: day(2 + Math.floor(at / 2)), who: PERSON });
  await put(bucket, row, { name: 'Ladder', ...booking(0) });
  const [rowId] = (await writer.call('recordIds', { bucket, keys: [row] })).ids;
  for (const [at, key] of otherRows.entries())
    await put(bucket, key, { name: 'Saw', needs: rowId, ...booking(at + 1) });
  await writer.call('patch', { bucket, key: row, fields: [], add: [{ field: 'count', amount: '7' }] });

  // Expiry counts the keys that have siblings, and never deletes them.
  for (const key of await keysLike('tickets', 'Ticket#'))
    for (const days of [-2, -3]) await put('tickets', key, { until: day(days) });
  await writer.call('setExpiry', { bucket: 'tickets', field: 'until' });
  await writer.call('limitFiles', { bucket: 'notes', bytesMax: 5_000_000 });

  // This upload stays unfinished.
  await sendParts(writer, { bucket: 'notes', key: 'Film.mp4', uploadId: 'film' }, Buffer.alloc(PART_BYTES));

  const image = { bucket: 'notes', key: images[0] };
  const { dot } = (await writer.call('get', image)).siblings[0]!;
  return { notes, note, moved, movedId, rows, row, rowId, image: { ...image, dot }, beforeDeletions };
}
