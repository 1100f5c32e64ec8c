/** Drafts left by closed windows. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KeyName } from '../../../../../../main/contract/index.ts';
import { reading, sibling } from '../../conflicts/support.ts';

const { UnsavedDrafts } = await import('../../../../../../renderer/workspace/editor/drafts/unsaved-drafts.svelte.ts');

const nameOf = (key: string, team = 't'): string => `ringleaf.draft:${JSON.stringify([team, 'b', key])}`;
const draftOf = (text: string): string =>
  JSON.stringify({ text, contentType: 'text/plain', context: 'old', saved: 'before' });

/** A fake `localStorage`. */
function keepIn(items: Map<string, string>): void {
  const storage = {
    getItem: (name: string) => items.get(name) ?? null,
    removeItem: (name: string) => void items.delete(name),
    key: (at: number) => [...items.keys()][at] ?? null,
    get length() {
      return items.size;
    },
  };
  Object.defineProperty(globalThis, 'localStorage', { value: storage, configurable: true });
}

test('unsaved drafts are listed until they are saved', async (t) => {
  const items = new Map(['lost', 'there', 'replaced', 'typed'].map((key) => [nameOf(key), draftOf(key)]));
  items.set(nameOf('lost', 'other team'), draftOf('x')).set('ringleaf.recent', '[]');
  keepIn(items);
  const api = {
    get: ({ key }: KeyName) => Promise.resolve(reading([sibling('ada:2', key === 'there' ? 'there' : 'now')])),
    history: ({ key }: KeyName) =>
      Promise.resolve({
        versions: key === 'replaced' ? [sibling('me:1', 'replaced'), sibling('ada:1', 'before')] : [],
        replies: [],
        silent: [],
        context: '',
      }),
  };
  const left = new UnsavedDrafts(api);
  t.mock.timers.enable({ apis: ['setTimeout'] });
  left.check('t');
  items.set(nameOf('typed'), draftOf('somebody types it in another window'));
  t.mock.timers.tick(10_000);
  await new Promise((resolve) => setImmediate(resolve));
  assert.deepEqual(left.all, [{ bucket: 'b', key: 'lost' }]);
  items.delete(nameOf('lost'));
  left.check('t');
  assert.deepEqual(left.all, []);
});

test('drafts that were saved are removed and hide no others', async (t) => {
  const items = new Map(Array.from({ length: 30 }, (_, at) => [nameOf(`saved ${at}`), draftOf('now')] as const));
  items.set(`${nameOf('lost')}a1`, draftOf('now')).set(`${nameOf('lost')}b2`, draftOf('typed in the cellar'));
  keepIn(items);
  const left = new UnsavedDrafts({
    get: () => Promise.resolve(reading([sibling('ada:2', 'now')])),
    history: () => Promise.resolve({ versions: [], replies: [], silent: [], context: '' }),
  });
  t.mock.timers.enable({ apis: ['setTimeout'] });
  left.check('t');
  t.mock.timers.tick(10_000);
  await new Promise((resolve) => setImmediate(resolve));
  assert.deepEqual([left.all, [...items.keys()]], [[{ bucket: 'b', key: 'lost' }], [`${nameOf('lost')}b2`]]);
});

test('a table with unsaved cells is listed', async (t) => {
  const nameOfCells = (team: string, window: string): string =>
    `ringleaf.cells:${JSON.stringify([team, 'lamps [old]'])}${window}`;
  const items = new Map(
    [nameOfCells('t', 'a1'), nameOfCells('t', 'b2'), nameOfCells('other team', 'c3')].map((name) => [name, '[{}]']),
  );
  keepIn(items);
  const left = new UnsavedDrafts({
    get: () => assert.fail('a table must not be read as a record'),
    history: () => assert.fail('a table must not be read as a record'),
  });
  t.mock.timers.enable({ apis: ['setTimeout'] });
  left.check('t');
  t.mock.timers.tick(10_000);
  await new Promise((resolve) => setImmediate(resolve));
  assert.deepEqual(left.all, [{ bucket: 'lamps [old]', key: '' }]);
  items.clear();
  left.check('t');
  assert.deepEqual(left.all, []);
});
