/** Paging, subfolders and live updates in the list of a bucket. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Api, ApiEvent, KeyPage, KeyRow, Params } from '../../../../../main/contract/index.ts';
import { toKey } from '../../../../../main/base/formats/names.ts';
import { picturesIn } from '../../../../../main/shared/links/pictures-in.ts';
import { FirstPage } from '../../../../../renderer/client/first-page.ts';
import { NotePictures } from '../../../../../renderer/workspace/folders/note-pictures.ts';
import {
  toFolderEntries,
  appendEntries,
  listEntryId,
  isFolder,
  lastKeyIn,
  type ListEntry,
} from '../../../../../renderer/client/key-tree.ts';

const { BucketBrowser } = await import('../../../../../renderer/workspace/folders/bucket-browser.svelte.ts');

const row = (key: string, siblings = 1): KeyRow => ({
  key,
  siblings,
  contentType: /\.png$/.test(key) ? 'image/png' : 'text/plain',
  size: 1,
  writtenBy: 'ada',
  writtenAt: '2026-11-20T14:02:00.000Z',
});
const name = (at: number): string => String(at).padStart(6, '0');
const many = (count: number, before = ''): string[] => Array.from({ length: count }, (_, at) => before + name(at));
const settle = (ms = 0): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const shown = (entries: readonly ListEntry[]): string[] =>
  entries.map((entry) => (isFolder(entry) ? `${entry.name} ${entry.keys}${entry.isSkipped ? '+' : ''}` : entry.key));

async function setUp(keys: readonly string[], firstPage = new FirstPage()) {
  const world = {
    keys: [...keys].sort(),
    asked: [] as Params<'keys'>[],
    holds: false,
    fails: false,
    partial: [] as number[],
    writtenAt: '2026-11-20T14:02:00.000Z',
    summed: 0,
    /** The times of keys that were written at another time than `writtenAt`. */
    times: new Map<string, string>(),
    texts: new Map<string, string>(),
  };
  const dated = (key: string): KeyRow => ({ ...row(key), writtenAt: world.times.get(key) ?? world.writtenAt });
  const waiting: (() => void)[] = [];
  const handlers = new Set<(event: ApiEvent) => void>();
  const api = {
    async keys(params: Params<'keys'>): Promise<KeyPage> {
      const { prefix = '', after = '', limit = 100 } = params;
      world.asked.push(params);
      const all = world.keys.filter((key) => key.startsWith(prefix) && key > after);
      const page = all.slice(0, limit);
      if (world.holds) await new Promise<void>((resolve) => waiting.push(resolve));
      if (world.fails) throw new Error('nobody answers');
      return {
        keys: page.map(dated),
        ...(all.length > limit && { next: page.at(-1) ?? '' }),
        ...(world.partial.length > 0 && { partial: world.partial }),
      };
    },
  };
  const summaries: Api['summaries'] = async ({ keys }) => {
    world.summed += 1;
    return { summaries: keys.map((key) => ({ key, line: '', pictures: picturesIn(world.texts.get(key) ?? '') })) };
  };
  const search: Api['search'] = async ({ q }) => {
    const hits = [...world.texts]
      .filter(([, text]) => text.includes(q))
      .map(([key]) => ({
        bucket: 'b',
        key,
        contentType: 'text/plain',
        where: 'text' as const,
        snippet: '',
        writtenAt: '',
      }));
    return { hits, complete: true };
  };
  const titles: Api['titles'] = async ({ prefix = '', after = '0', limit = 100 }) => {
    const all = world.keys
      .filter((key) => key.startsWith(prefix))
      .map((key) => ({ ...dated(key), bucket: 'b' }))
      .sort((a, b) => Date.parse(b.writtenAt) - Date.parse(a.writtenAt));
    const end = Number(after) + limit;
    return { keys: all.slice(Number(after), end), complete: true, ...(end < all.length && { next: String(end) }) };
  };
  const open = async (): Promise<InstanceType<typeof BucketBrowser>> => {
    const made = new BucketBrowser(
      {
        client: { ...api, search, summaries, titles },
        firstPage,
        onEvent: (handler) => (handlers.add(handler), () => handlers.delete(handler)),
        onReconnect: () => () => undefined,
      },
      'b',
    );
    await settle();
    return made;
  };
  const tell = async (...written: string[]): Promise<void> => {
    for (const key of written) for (const handler of handlers) handler({ type: 'put', bucket: 'b', key, context: 'x' });
    await settle(150);
  };
  const membersChange = async (): Promise<void> => {
    for (const handler of handlers) handler({ type: 'members' });
    await settle();
  };
  const release = (): void => {
    world.holds = false;
    for (const go of waiting.splice(0)) go();
  };
  return { world, api, open, tell, membersChange, release };
}

test('a list begins with one page, then larger ones', async () => {
  const { world, open } = await setUp(many(5_000));
  const browser = await open();
  assert.deepEqual([world.asked.length, browser.entries.length], [1, 200]);
  await browser.loadMore();
  await browser.loadMore();
  assert.deepEqual(
    world.asked.map(({ limit }) => limit),
    [200, 200, 1_000],
  );
  assert.deepEqual([browser.entries.length, browser.entries.map(listEntryId).at(-1)], [1_400, `key:${name(1_399)}`]);
});

test('a large folder is one row and two pages', async () => {
  const { world, open } = await setUp([...many(20_000, 'big/'), 'few/a', 'few/b', 'last.md']);
  const browser = await open();
  while (browser.next !== undefined) await browser.loadMore();
  assert.deepEqual(shown(browser.entries), ['big/ 200+', 'few/ 2', 'last.md']);
  assert.equal(world.asked.length, 2);
  assert.doesNotThrow(() => toKey(world.asked[1]?.after ?? ''), 'the cursor must be a valid key');
});

test('keys that sort after a folder’s skip cursor do not stall the list', async () => {
  const { open } = await setUp([...many(300, 'a/'), ...many(300, lastKeyIn('a/')), 'b']);
  const browser = await open();
  for (let pages = 0; browser.next !== undefined; pages += 1) {
    assert.ok(pages < 5);
    await browser.loadMore();
  }
  assert.deepEqual(shown(browser.entries), ['a/ 500+', 'b']);
});

test('small folders get an exact count', async () => {
  const { world, open } = await setUp([...many(150, 'a/'), ...many(120, 'b/x/'), ...many(700, 'c/')]);
  const browser = await open();
  while (browser.next !== undefined) await browser.loadMore();
  assert.deepEqual(shown(browser.entries), ['a/ 150', 'b/ 120', 'c/ 700']);
  browser.enter('c/');
  assert.equal(browser.entries.length, 700, 'loaded rows must be shown immediately');
  await settle();
  assert.deepEqual(
    [browser.entries.length, browser.nameOf('c/000001'), world.asked.at(-1)?.prefix],
    [200, '000001', 'c/'],
  );
  browser.leave();
  await settle();
  assert.equal(browser.selectedId, 'folder:c/');
});

test('End selects the last row, unless another is chosen', async () => {
  const { world, open, release } = await setUp(many(3_500));
  const browser = await open();
  await browser.selectLast();
  assert.deepEqual([browser.selectedIndex, browser.entries.length, world.asked.length], [3_499, 3_500, 6]);
  browser.select(7);
  assert.deepEqual([browser.selectedIndex, browser.selectedId], [7, `key:${name(7)}`]);
  await browser.reload();
  world.holds = true;
  const going = browser.selectLast();
  browser.select(3);
  release();
  await going;
  assert.deepEqual([browser.selectedIndex, browser.entries.length], [3, 400]);
});

test('End gives up when loading fails', async () => {
  const { world, open, release } = await setUp(many(1_000));
  const browser = await open();
  world.fails = true;
  await browser.selectLast();
  assert.deepEqual([browser.error, browser.entries.length], ['Nobody answers.', 200]);
  world.fails = false;
  await browser.reload();
  world.holds = true;
  const anew = browser.reload();
  await browser.selectLast();
  release();
  await anew;
  assert.equal(browser.entries.length, 200);
});

test('a change updates one row in place', async () => {
  const { world, open, tell } = await setUp([...many(300, 'big/'), ...many(300, 'k')]);
  const browser = await open();
  await browser.loadMore();
  assert.deepEqual(shown(browser.entries.slice(0, 2)), ['big/ 200+', 'k000000']);
  world.keys = [...world.keys, 'k000000b', 'big/000250b'].sort();
  await tell('k000000b');
  assert.deepEqual(shown(browser.entries.slice(0, 3)), ['big/ 200+', 'k000000', 'k000000b']);
  await tell('big/000250b');
  assert.deepEqual(shown(browser.entries.slice(0, 1)), ['big/ 201+']);
  world.keys = world.keys.filter((key) => key !== 'k000000');
  await tell('k000000');
  assert.deepEqual(shown(browser.entries.slice(0, 2)), ['big/ 201+', 'k000000b']);
});

test('a reload fetches as many rows as were loaded', async () => {
  const { world, open, tell } = await setUp([...many(300, '#big/'), ...many(5_000)]);
  const browser = await open();
  while (browser.entries.length < 2_000) await browser.loadMore();
  browser.select(1_500);
  const { selectedId, entries } = browser;
  world.keys = world.keys.filter((key) => key.startsWith('#') || !key.endsWith('0') || key > '001000');
  world.asked.length = 0;
  await tell(...many(20));
  assert.deepEqual(
    world.asked.map(({ limit }) => limit),
    [1_000, 1_000, 1_000],
  );
  assert.ok(browser.entries.length >= entries.length);
  assert.deepEqual(
    [
      browser.selectedId,
      browser.selectedIndex < 1_500,
      browser.entries.some((entry) => listEntryId(entry) === selectedId),
    ],
    [selectedId, true, true],
  );
  assert.equal(shown(browser.entries)[0], '#big/ 300');
});

test('the prefetched first page is not requested again', async () => {
  const firstPage = new FirstPage();
  const { world, api, open } = await setUp(['a', 'b'], firstPage);
  firstPage.prefetch(api, 'b');
  assert.deepEqual(shown((await open()).entries), ['a', 'b']);
  assert.equal(world.asked.length, 1);
  firstPage.prefetch(api, 'b');
  world.keys.push('c');
  firstPage.drop();
  assert.deepEqual(shown((await open()).entries), ['a', 'b', 'c']);
  firstPage.prefetch(api, 'other');
  await open();
  assert.equal(firstPage.take('other'), undefined);
});

test('a complete list is sorted for display', async () => {
  const { open } = await setUp(['Shelf 10', 'Shelf 2', 'apple', 'Pear', 'b/10', 'b/2']);
  assert.deepEqual(shown((await open()).entries), ['b/ 2', 'apple', 'Pear', 'Shelf 2', 'Shelf 10']);
  const some = await (await setUp(Array.from({ length: 900 }, (_, at) => `Shelf ${at}`))).open();
  assert.equal(shown(some.entries)[2], 'Shelf 10');
  await some.readWhole();
  assert.deepEqual([some.next, shown(some.entries)[2]], [undefined, 'Shelf 2']);
  const many = await (await setUp(Array.from({ length: 5_000 }, (_, at) => `Shelf ${at}`))).open();
  await many.readWhole();
  assert.equal(shown(many.entries)[2], 'Shelf 10');
});

test('appending pages loses no rows', () => {
  const rows = [...many(30, 'a/'), ...many(5, 'b/'), 'c', ...many(4, 'd/e/'), 'd/f', 'g'].map((key, at) =>
    row(key, at % 7 === 0 ? 2 : 1),
  );
  for (const folder of ['', 'd/']) {
    for (let at = 0; at <= rows.length; at += 1) {
      const [first, more] = [rows.slice(0, at), rows.slice(at)].map((part) => toFolderEntries(part, folder, false));
      assert.deepEqual(
        appendEntries(first ?? [], more ?? []),
        toFolderEntries(rows, folder, false),
        `${folder} at ${at}`,
      );
    }
  }
  assert.deepEqual(appendEntries(rows.slice(0, 3), rows.slice(3)), toFolderEntries(rows, '', true));
});

test('the skip cursor sorts after the keys of its folder', () => {
  for (const folder of ['a/', `${'é'.repeat(300)}/`, `${'x'.repeat(1_021)}/`]) {
    const last = lastKeyIn(folder);
    assert.ok(Buffer.byteLength(last) <= 1_024 && last.startsWith(folder));
    for (const end of ['zzz', '\u{10ffff}', '\u{ffff}'.repeat(300)]) {
      const key = folder + end;
      if (Buffer.byteLength(key) <= 1_024) assert.ok(Buffer.compare(Buffer.from(key), Buffer.from(last)) <= 0);
    }
  }
});

test('a partial list reloads when devices return', async () => {
  const { world, open, membersChange } = await setUp(['a']);
  world.partial = [1, 2];
  const browser = await open();
  assert.deepEqual([browser.partial, shown(browser.entries)], [[1, 2], ['a']]);
  [world.keys, world.partial] = [['a', 'b'], []];
  await membersChange();
  assert.deepEqual([browser.partial, shown(browser.entries)], [[], ['a', 'b']]);
  const asked = world.asked.length;
  await membersChange();
  assert.equal(world.asked.length, asked, 'a complete list must not reload');
});

test('a folder is searched by any word of its notes', async () => {
  const { world, open, tell } = await setUp(['Opening hours', 'Holidays', 'hours.md', 'old/Hours', 'Stock']);
  world.texts = new Map([
    ['Opening hours', 'open hours'],
    ['hours.md', 'hours'],
    ['Holidays', 'closed: no hours'],
    ['gone', 'hours'],
  ]);
  const browser = await open();
  browser.setSearch('hours');
  await settle();
  assert.deepEqual(
    shown(browser.entries),
    ['hours.md', 'Opening hours', 'Holidays'],
    'prefix matches must come first, without duplicates',
  );
  world.texts.delete('Holidays');
  await tell('Holidays');
  assert.deepEqual(shown(browser.entries), ['hours.md', 'Opening hours']);
  browser.setSearch('');
  await settle();
  assert.deepEqual(shown(browser.entries), ['old/ 1', 'Holidays', 'hours.md', 'Opening hours', 'Stock']);
});

test('pictures in notes are listed on demand, others always', async () => {
  const { world, open, tell } = await setUp([
    'Album.png',
    'Rounds',
    'Rounds 2',
    'Valve 1.png',
    'Valve.png',
    'away/Far.png',
  ]);
  world.texts.set('Rounds', 'Look: ![Valve](Valve.png) and ![[Valve 1.png]], not `![x](Album.png)`');
  const browser = await open();
  assert.deepEqual(shown(browser.entries), ['away/ 1', 'Album.png', 'Rounds', 'Rounds 2']);
  assert.equal(browser.embeddedPictureCount, 2);
  browser.withPictures = true;
  assert.equal(browser.entries.length, 6);
  browser.withPictures = false;
  browser.setSearch('Valve');
  await settle();
  assert.deepEqual(
    shown(browser.entries),
    ['Valve 1.png', 'Valve.png', 'Rounds'],
    'a search must find embedded pictures',
  );
  browser.setSearch('');
  await settle();
  assert.equal(browser.entries.length, 4);

  world.keys.push('Now.png');
  world.keys.sort();
  await tell('Now.png');
  assert.equal(browser.entries.length, 4);
  world.texts.set('Rounds 2', '![](Now.png)');
  world.writtenAt = '2026-11-20T14:03:00.000Z';
  await tell('Rounds 2');
  assert.deepEqual([browser.entries.length, browser.embeddedPictureCount], [4, 3]);
  browser.close();
});

test('a changed note’s pictures stay hidden while it is rechecked', async () => {
  const shows = new Map([['Rounds', '![](Valve.png)']]);
  let answer: (() => void) | undefined;
  const pictures = new NotePictures({
    api: {
      async summaries({ keys }) {
        await new Promise<void>((resolve) => (answer = resolve));
        return { summaries: keys.map((key) => ({ key, line: '', pictures: picturesIn(shows.get(key) ?? '') })) };
      },
    },
    bucket: 'b',
    onChange: () => undefined,
  });
  const rowsAt = (writtenAt: string): KeyRow[] => ['Rounds', 'Valve.png'].map((key) => ({ ...row(key), writtenAt }));
  const answered = async (): Promise<void> => {
    answer?.();
    await settle();
  };
  pictures.update(rowsAt('1'));
  await answered();
  assert.deepEqual([pictures.has('Valve.png'), pictures.count], [true, 1]);
  pictures.update(rowsAt('2'));
  assert.deepEqual(
    [pictures.has('Valve.png'), pictures.count],
    [true, 1],
    'the picture must stay hidden until the reply',
  );
  shows.clear();
  await answered();
  assert.deepEqual(
    [pictures.has('Valve.png'), pictures.count],
    [false, 0],
    'a picture removed from its note must be listed',
  );
  pictures.close();
});

test('a folder with only pictures is listed immediately', async () => {
  const { world, open } = await setUp(['a.png', 'b.png']);
  assert.equal((await open()).entries.length, 2);
  assert.equal(world.summed, 0);
});

test('the last changes lead a long list before their pages are loaded', async () => {
  const { world, open, tell } = await setUp([...many(3_000), 'z/note']);
  const at = (day: number): string => `2026-12-0${day}T00:00:00.000Z`;
  world.times = new Map([
    [name(2_999), at(1)],
    [name(5), at(2)],
    ['z/note', at(3)],
    [name(0), '2020-01-01T00:00:00.000Z'],
  ]);
  const browser = await open();
  browser.order = 'changed';
  await settle();
  assert.deepEqual(shown(browser.entries).slice(0, 3), ['z/ 1+', name(5), name(2_999)]);
  assert.ok(!shown(browser.entries).includes(name(0)), 'newer keys are not loaded yet');
  world.times.set(name(2_000), at(4));
  world.keys = world.keys.filter((key) => key !== name(2_999));
  await tell(name(2_000), name(2_999));
  const first = shown(browser.entries).slice(1, 4);
  assert.deepEqual(first.slice(0, 2), [name(2_000), name(5)]);
  assert.ok(!first.includes(name(2_999)));
  assert.equal(await browser.readAll(), true);
  const all = shown(browser.entries);
  assert.deepEqual([all.length, all.slice(0, 3), all.at(-1)], [3_000, ['z/ 1', name(2_000), name(5)], name(0)]);
});
