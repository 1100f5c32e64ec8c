/** The rows of the sidebar's tree, and the listing of subfolders. */
import '../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Api, ApiEvent, KeyRow } from '../../../../main/contract/index.ts';
import { changesSubfolders, listSubfolders } from '../../../../renderer/app/tree/subfolders.ts';
import { folderId, treeRows } from '../../../../renderer/app/tree/tree-rows.ts';

const TOP = { bucket: 'Notes', key: '' };
const many = (prefix: string): string[] => Array.from({ length: 450 }, (_, index) => prefix + index);

function apiOf(all: readonly string[]): Pick<Api, 'keys'> {
  return {
    keys({ prefix = '', after = '', limit = 0 }) {
      const rest = all.filter((key) => key.startsWith(prefix) && key > after).sort();
      const keys = rest.slice(0, limit).map((key) => ({ key }) as KeyRow);
      return Promise.resolve({ keys, ...(rest.length > limit && { next: keys.at(-1)!.key }) });
    },
  };
}

test('a large subfolder costs one page', async () => {
  const found = await listSubfolders(apiOf([...many('a/'), 'b/c/d', 'note']), TOP, 2);
  assert.deepEqual(found, { paths: ['a/', 'b/'], hasMore: false, isPartial: false });
});

test('a listing that reaches its bound says so', async () => {
  const api = apiOf([...many('note '), 'z/last']);
  assert.deepEqual(await listSubfolders(api, TOP, 4), { paths: [], hasMore: true, isPartial: false });
  assert.deepEqual((await listSubfolders(api, TOP, 5)).paths, ['z/']);
});

test('a save in a known subfolder causes no listing', () => {
  const changes = (type: string, key: string): boolean =>
    changesSubfolders({ ...TOP, type, key } as ApiEvent, TOP, { paths: ['a/'], hasMore: false, isPartial: false });
  assert.deepEqual([changes('put', 'a/x'), changes('delete', 'x')], [false, false]);
  assert.deepEqual([changes('put', 'b/x'), changes('delete', 'a/x')], [true, true]);
});

test('only expanded rows show their children', () => {
  const rows = treeRows({
    favourites: [{ ...TOP, key: 'a/' }],
    buckets: ['Notes', 'Stock'],
    tables: {
      isTable: (bucket) => bucket === 'Stock',
      viewsOf: (bucket) => (bucket === 'Stock' ? [{ id: 'v', name: 'Low', layout: 'table' }] : []),
    },
    subfolders: new Map([[folderId(TOP), { paths: ['a/'], hasMore: true, isPartial: false }]]),
    expanded: new Set([folderId(TOP)]),
  });
  assert.deepEqual(
    rows.map(({ kind, level, position, setSize, isExpanded }) => [kind, level, position, setSize, isExpanded]),
    [
      ['favourite', 1, 1, 3, undefined],
      ['folder', 1, 2, 3, true],
      ['folder', 2, 1, 2, undefined],
      ['more', 2, 2, 2, undefined],
      ['table', 1, 3, 3, false],
    ],
  );
  assert.equal(new Set(rows.map(({ id }) => id)).size, rows.length);
});

test('an empty subfolder has a row', () => {
  const rows = treeRows({
    favourites: [],
    buckets: ['Notes'],
    tables: { isTable: () => false, viewsOf: () => [] },
    subfolders: new Map([[folderId(TOP), { paths: ['a/', 'c/'], hasMore: false, isPartial: false }]]),
    expanded: new Set([folderId(TOP), folderId({ ...TOP, key: 'b/' })]),
    emptySubfolders: { pathsIn: ({ key }) => ({ '': ['a/', 'b/'], 'b/': ['b/new/'] })[key] ?? [] },
  });
  assert.deepEqual(
    rows.map(({ key }) => key),
    ['', 'a/', 'b/', 'b/new/', 'c/'],
  );
});
