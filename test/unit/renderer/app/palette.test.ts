/** The palette's search and status line. */
import '../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Api, SearchHit } from '../../../../main/contract/index.ts';
import type { HelpOutline } from '../../../../main/shared/help-pages.ts';
import type { App } from '../../../../renderer/context/app.svelte.ts';
import { CallError } from '../../../../renderer/client/client.ts';
import { soon } from '../../../cluster/harness/member-harness.ts';
import type { Features } from '../../../../renderer/app/features.ts';

const { Palette } = await import('../../../../renderer/app/palette.svelte.ts');

async function ask(query: string, search: Api['search']): Promise<InstanceType<typeof Palette>> {
  const none = {
    keys: () => Promise.resolve({ keys: [] }),
    summaries: () => Promise.resolve({ summaries: [{ key: 'Errands', isChecklist: true }] }),
  };
  const app = {
    client: { ...none, search },
    onEvent: () => () => undefined,
    buckets: ['b'],
    allBuckets: ['b'],
    recent: { of: () => [] },
    router: { route: { screen: 'keys' } },
    status: null,
    actions: { available: [] },
    theme: { current: 'light', choice: 'light' },
    desktop: {},
    isPhone: false,
    overlays: {},
  } as unknown as App;
  const tables = { isTable: () => false, viewsOf: () => [], columnsOf: () => [] };
  const palette = new Palette(app, { tables, offlineDevices: { among: () => [] } } as unknown as Features);
  palette.setQuery(query);
  return palette;
}

const says = async (query: string, search: Api['search'], words: RegExp): Promise<void> => {
  const palette = await ask(query, search);
  assert.equal(palette.statusText, 'Searching…');
  await soon(() => Promise.resolve().then(() => assert.match(palette.statusText, words)));
  palette.close();
};

test('"nothing found" appears only after a successful search', async () => {
  await says('Heizkeller', () => Promise.resolve({ hits: [], complete: true }), /^No results for “Heizkeller”\.$/);
  await says(
    'Heizkeller',
    () => Promise.reject(new CallError('ENGINE_UNREACHABLE', 'Can’t connect to Ringleaf.')),
    /^Couldn’t search your notes\. Can’t connect to Ringleaf/,
  );
  await says('Heizkeller', () => Promise.resolve({ hits: [], complete: false }), /^Still indexing/);
  await says('Heizkeller', async () => ({ hits: [], complete: true, partial: true }), /devices didn’t respond/);
  const asked = Promise.withResolvers<undefined>();
  const palette = await ask('Heizkeller', () => (asked.resolve(undefined), new Promise(() => undefined)));
  await asked.promise;
  assert.equal(palette.statusText, 'Searching…');
  palette.close();
});

test('a long query is truncated', async () => {
  const asked: string[] = [];
  await says(
    'Der Mieter meldet Schäden. '.repeat(20),
    ({ q }) => (asked.push(q), Promise.resolve({ hits: [], complete: true })),
    /^No results/,
  );
  assert.deepEqual(
    asked.map((q) => q.length),
    [256],
  );
});

test('a checklist hit is shown without a field name', async () => {
  const found = {
    bucket: 'b',
    contentType: 'application/json',
    where: 'field',
    snippet: 'Milk',
    writtenAt: '',
  } as const;
  const palette = await ask('milk', () =>
    Promise.resolve({
      hits: [
        { ...found, key: 'Errands', field: 'text' },
        { ...found, key: 'Order 7', field: 'article' },
      ],
      complete: true,
    }),
  );
  await soon(() =>
    Promise.resolve().then(() =>
      assert.deepEqual(
        palette.items.flatMap(({ line }) => line ?? []),
        ['Milk', 'article: Milk'],
      ),
    ),
  );
  palette.close();
});

test('loose hits follow the commands, and a cut answer asks for another word', async (t) => {
  const hit: SearchHit = {
    bucket: 'b',
    key: 'Bins',
    contentType: 'text/plain',
    where: 'text',
    snippet: '',
    writtenAt: '',
  };
  const hits = [hit, { ...hit, key: 'Sofa', matched: ['settlings'] }];
  const palette = await ask('settings', ({ loose }) => Promise.resolve({ hits, complete: false, cut: loose === true }));
  t.after(() => palette.close());
  await soon(async () => assert.match(palette.statusText, /^There may be more results/));
  const labels = palette.items.map(({ label }) => label);
  assert.deepEqual([labels[0], labels.length > 2, labels.at(-1)], ['Bins', true, 'Sofa']);
});

test('"Show all results" lists the remaining hits, and selects the first of them', async (t) => {
  const all = Array.from({ length: 330 }, (_, n): SearchHit => {
    return { bucket: 'b', key: `Oak ${n}`, contentType: 'text/markdown', where: 'name', snippet: '', writtenAt: '' };
  });
  const palette = await ask('oak', ({ limit = 20, after = '0' }) => {
    assert.ok(limit <= 100);
    const end = Number(after) + limit;
    const hits = all.slice(Number(after), end);
    return Promise.resolve({ hits, complete: true, ...(end < all.length && { next: String(end) }) });
  });
  t.after(() => palette.close());
  const lists = (count: number, last: string) =>
    soon(async () => assert.deepEqual([palette.items.length, palette.items.at(-1)?.label], [count, last]));
  await lists(13, 'Show all results');
  palette.move(-1);
  palette.run(palette.items[palette.active]);
  await lists(301, 'Show more results');
  assert.equal(palette.items[palette.active]?.label, 'Oak 12');
  palette.run(palette.items.at(-1));
  await lists(330, 'Oak 329');
  palette.setQuery('oa');
  await soon(async () => assert.equal(palette.items.filter(({ kind }) => kind === 'key').length, 12));
});

test('headings of Help follow all other results, and never lead while a search is pending', async (t) => {
  const outlines: HelpOutline[] = [{ page: 'docs/guide/formulas.md', headings: ['Formulas', 'Functions', 'Errors'] }];
  t.mock.method(globalThis, 'fetch', async () => Response.json(outlines));
  const hit: SearchHit = {
    bucket: 'b',
    key: 'Junctions',
    contentType: 'text/plain',
    where: 'text',
    snippet: '',
    writtenAt: '',
    matched: ['junctions'],
  };
  const palette = await ask('functions', async ({ q }) => ({ hits: q === 'functions' ? [hit] : [], complete: true }));
  t.after(() => palette.close());
  const lists = (...labels: string[]) =>
    soon(async () =>
      assert.deepEqual(
        palette.items.map(({ label }) => label),
        labels,
      ),
    );
  await lists('Junctions', 'Formulas › Functions');
  assert.equal(palette.active, 0);
  palette.setQuery('help formula err');
  assert.equal(palette.items.length, 0);
  await lists('Formulas › Errors');
  palette.setQuery('formulas');
  await lists('Formulas');
});
