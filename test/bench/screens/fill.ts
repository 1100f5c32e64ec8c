/** The data of the `screens` benchmark. Only the number of rows in one table varies. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ColumnSpec } from '../../../main/contract/index.ts';
import type { Answer } from '../../cluster/harness/member-harness.ts';
import type { Asked } from '../../cluster/harness/team-steps.ts';

export const TRASH_ITEMS = 20;
const SMALL_ROWS = 30;
const NOTES = 10;
const BATCH_KEYS = 1_000;
const INDEX_SECONDS_MAX = 1_800;
const ROOMS = ['A1', 'B12', 'C3', 'D207'];
const THINGS = ['Microscope', 'Centrifuge', 'Scale', 'Oven', 'Pump', 'Shaker', 'Freezer', 'Laptop'];

export const INVENTORY: readonly ColumnSpec[] = [
  { field: 'Item', label: 'Item', kind: 'text' },
  { field: 'Room', label: 'Room', kind: 'choice', choices: ROOMS },
  { field: 'Service', label: 'Service', kind: 'date', reminder: { daysBefore: 7 } },
  { field: 'Price', label: 'Price', kind: 'money', currency: 'EUR' },
];
const TASKS: readonly ColumnSpec[] = [
  { field: 'Task', label: 'Task', kind: 'text', role: 'title' },
  { field: 'Status', label: 'Status', kind: 'choice', choices: ['Open', 'Done'] },
  { field: 'Person', label: 'Person', kind: 'person' },
  { field: 'Due', label: 'Due', kind: 'date', reminder: { person: 'Person' } },
  { field: 'Item', label: 'Item', kind: 'link', folder: 'Inventory' },
];

/** Sends a request with a JSON body, and throws unless it succeeds or finds siblings. */
export async function send(member: Asked, method: string, path: string, body?: object): Promise<Answer> {
  const content = body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  const answer = await member.ask(method, `/v1/${path}`, content);
  assert.ok(answer.status <= 300, `${method} ${path}: ${answer.status} ${answer.text}`);
  return answer;
}

export async function fill(member: Asked, rows: number): Promise<void> {
  await send(member, 'PUT', 'buckets/Inventory/columns', { columns: INVENTORY });
  await send(member, 'PUT', 'buckets/Tasks/columns', { columns: TASKS });
  for (let from = 0; from < rows; from += BATCH_KEYS) {
    const batch = times(Math.min(BATCH_KEYS, rows - from), (at) => item(from + at));
    await put(member, 'Inventory', batch);
  }
  await fillTrash(member, rows);
  await addTasks(member);
  await addNotes(member);
  await untilIndexed(member);
}

export async function untilIndexed(member: Asked): Promise<void> {
  for (let seconds = 0; seconds < INDEX_SECONDS_MAX; seconds += 1) {
    // The first search of a large store fails while it builds the index.
    if ((await member.ask('GET', '/v1/search?q=matchesnothing')).json().complete === true) return;
    await sleep(1_000);
  }
  throw new Error('The search index did not catch up.');
}

export interface Entry {
  readonly key: string;
  readonly value: string;
  readonly contentType: string;
}

export const times = <T>(length: number, make: (at: number) => T): T[] => Array.from({ length }, (_, at) => make(at));
const row = (key: string, value: object): Entry => ({
  key,
  value: JSON.stringify(value),
  contentType: 'application/json',
});
export const note = (key: string, value: string): Entry => ({ key, value, contentType: 'text/markdown' });
export const keyAt = (at: number): string => `INV-${String(at + 1).padStart(6, '0')}`;

/** Only the first five items are due, so the Inbox shows the same at every size. */
export function item(at: number): Entry {
  const service = new Date(Date.UTC(at < 5 ? 2020 : 2090, 0, 1 + (at % 1_500)));
  return row(keyAt(at), {
    Item: `${THINGS[at % THINGS.length]} ${at + 1}`,
    Room: ROOMS[at % ROOMS.length],
    Service: service.toISOString().slice(0, 10),
    Price: ((at * 37) % 90_000) / 100,
  });
}

export async function put(member: Asked, bucket: string, puts: readonly Entry[]): Promise<void> {
  const { text } = await send(member, 'POST', `buckets/${bucket}/batch`, { puts });
  assert.equal(text.split('"status":200').length - 1, puts.length, text.slice(0, 500));
}

/** The deleted keys are spread evenly among the live ones. */
async function fillTrash(member: Asked, rows: number): Promise<void> {
  const old = times(TRASH_ITEMS, (at) => row(`${keyAt(Math.floor((at * rows) / TRASH_ITEMS))}-old`, { Item: 'Old' }));
  await put(member, 'Inventory', old);
  for (const { key } of old) {
    const path = `buckets/Inventory/keys/${key}`;
    const context = String((await send(member, 'GET', path)).headers['x-causal-context']);
    const answer = await member.ask('DELETE', `/v1/${path}`, { headers: { 'x-causal-context': context } });
    assert.ok(answer.status < 300, answer.text);
  }
}

/** The ids of the items that the tasks link to. */
export async function linkedIds(member: Asked): Promise<readonly string[]> {
  return (await send(member, 'POST', 'buckets/Inventory/ids', { keys: times(SMALL_ROWS, keyAt) })).json().ids;
}

async function addTasks(member: Asked): Promise<void> {
  const ids = await linkedIds(member);
  const tasks = times(SMALL_ROWS, (at) =>
    row(`Task ${at + 1}`, {
      Task: `Calibrate item ${at + 1}`,
      Status: at % 3 === 0 ? 'Done' : 'Open',
      Person: 'bench',
      Due: at < 5 ? '2020-01-01' : '2090-01-01',
      Item: ids[at],
    }),
  );
  await put(member, 'Tasks', tasks);
}

async function addNotes(member: Asked): Promise<void> {
  const meetings = times(NOTES, (at) =>
    note(`Meeting ${at + 1}.md`, `See the [[Handbook]] and [[Inventory/${keyAt(0)}]]. #lab\n\n- [ ] Order gloves\n`),
  );
  await put(member, 'Notes', [note('Handbook.md', '# Handbook\n\nStart with [[Meeting 1]]. #lab\n'), ...meetings]);
  // Two writes without a context conflict.
  for (const day of ['Monday', 'Friday']) await put(member, 'Notes', [note('Plan.md', `We meet on ${day}.\n`)]);
  for (const path of ['Notes/keys/Handbook.md', `Inventory/keys/${keyAt(0)}`, 'Tasks/keys/Task%201'])
    await send(member, 'POST', `buckets/${path}/comments`, { text: 'Is this still current?' });
}
