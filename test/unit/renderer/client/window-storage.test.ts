import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { DesktopRequest, WindowKeys } from '../../../../main/contract/device/desktop.ts';
import { namesIn, type ItemStorage } from '../../../../renderer/client/storage-items.ts';
import { WindowStorage } from '../../../../renderer/client/window-storage.ts';
import { RecentPages } from '../../../../renderer/context/recent-pages.ts';
import { draftsIn, textPrefix } from '../../../../renderer/workspace/editor/drafts/drafts.ts';

const [FIRST, SECOND] = [Buffer.alloc(32, 1).toString('base64'), Buffer.alloc(32, 2).toString('base64')];
const ON = { current: FIRST, former: [] };
const OFF = { current: null, former: [FIRST] };
const ON_AGAIN = { current: SECOND, former: [FIRST] };
const PAGE = { bucket: 'secret folder', key: 'secret title' };
const DRAFT = `${textPrefix('clinic', PAGE)}window-1`;

/** The `localStorage` of one origin. */
class Origin implements ItemStorage {
  readonly items = new Map<string, string>();
  readonly windows = new Set<string>();
  quota = Infinity;

  get length(): number {
    return this.items.size;
  }
  get text(): string {
    return [...this.items].flat().join('');
  }
  key = (index: number) => [...this.items.keys()][index] ?? null;
  getItem = (name: string) => this.items.get(name) ?? null;
  removeItem = (name: string) => void this.items.delete(name);
  setItem(name: string, value: string): void {
    if ([...new Map(this.items).set(name, value)].flat().join('').length > this.quota) throw new Error('full');
    this.items.set(name, value);
  }

  async open(
    windowKeys?: WindowKeys,
    teamId: string | null = 'clinic',
    id = 'window-2',
    storage = new WindowStorage(() => this),
  ) {
    const team = teamId === null ? null : { teamId, name: '', partitions: 8 };
    const presence = { id, openWindowIds: () => Promise.resolve(this.windows) };
    await storage.follow({ team, ...(windowKeys && { windowKeys }) }, presence);
    return storage;
  }
}

const draftsOf = (storage: ItemStorage, team = 'clinic') => draftsIn(storage, team).map(({ stored }) => stored);

test('items convert in both directions, also if the window missed a switch', async () => {
  const origin = new Origin();
  const names = [DRAFT, 'ringleaf.place', 'ringleaf.uploads:window-1', 'ringleaf.tree:clinic'];
  const items = new Map(names.map((name) => [name, 'secret']));
  const plain = await origin.open();
  for (const item of items) plain.setItem(...item);
  assert.deepEqual(origin.items, items);
  for (const keys of [ON, OFF, ON, ON_AGAIN, { current: SECOND, former: [] }, { current: null, former: [SECOND] }]) {
    const storage = await origin.open(keys);
    assert.deepEqual(new Map(namesIn(storage).map((name) => [name, storage.getItem(name)])), items);
    if (keys.current === null) assert.deepEqual(origin.items, items);
    else assert.doesNotMatch(origin.text, /secret|clinic/);
  }
});

test('values of every length and script are read back', async () => {
  const origin = new Origin();
  const storage = await origin.open(ON);
  for (const unit of ['a', '\0', '\n', '\ufeff', '漢😀'])
    for (let count = 0; count < 32; count += 1) {
      storage.setItem(DRAFT, unit.repeat(count));
      assert.equal(storage.getItem(DRAFT), unit.repeat(count));
    }
  storage.removeItem(DRAFT);
  assert.equal(origin.length, 0);
});

test('only preferences are written before the first status, and they stay plain', async () => {
  const origin = new Origin();
  const storage = new WindowStorage(() => origin);
  storage.lock(() => storage.setItem(DRAFT, 'secret'));
  assert.throws(() => storage.setItem(DRAFT, 'secret'));
  storage.setItem('ringleaf.wide', 'off');
  await origin.open(ON, 'clinic', 'window-1', storage);
  storage.setItem('ringleaf.wide', 'on');
  assert.deepEqual([origin.getItem('ringleaf.wide'), draftsOf(storage)], ['on', ['secret']]);
  assert.doesNotMatch(origin.text, /secret/);
});

test('the other teams of an origin keep their drafts, routes and recent pages', async () => {
  const origin = new Origin();
  const club = await origin.open(undefined, 'club');
  const minutes = { bucket: 'clinic', key: 'minutes' };
  club.setItem(textPrefix('club', minutes), 'open');
  club.setItem('ringleaf.place@3fa9c2d1', '#/team');
  new RecentPages(club).visit('club', minutes);
  new RecentPages(origin).visit('clinic', PAGE);
  const shop = await origin.open({ current: SECOND, former: [] }, 'shop');
  shop.setItem(textPrefix('shop', PAGE), 'secret');
  for (const keys of [ON, OFF]) {
    const recent = new RecentPages(await origin.open(keys));
    assert.equal(recent.of('clinic')[0]?.key, PAGE.key);
    recent.visit('clinic', PAGE);
    assert.equal(origin.text.includes('secret'), keys === OFF);
    assert.deepEqual([draftsOf(club, 'club'), draftsOf(shop, 'shop')], [['open'], ['secret']]);
    assert.equal(club.getItem('ringleaf.place@3fa9c2d1'), '#/team');
    assert.equal(new RecentPages(club).of('club').length, 1);
  }
});

test('an open window converts its own draft, or the others do once it has closed', async () => {
  for (const converter of ['window-1', 'window-2']) {
    const origin = new Origin();
    origin.windows.add('window-1').add('window-2');
    const first = await origin.open(undefined, 'clinic', 'window-1');
    first.setItem(DRAFT, 'secret');
    const second = await origin.open(ON);
    assert.equal(first.getItem(DRAFT), 'secret');
    if (converter === 'window-2') origin.windows.delete('window-1');
    await origin.open(ON, 'clinic', converter, converter === 'window-1' ? first : second);
    assert.deepEqual(draftsOf(second), ['secret']);
    assert.doesNotMatch(origin.text, /secret/);
  }
});

test('the write of a window that has not seen the switch wins', async () => {
  for (const [before, after] of [
    [undefined, ON],
    [ON, OFF],
    [ON, ON_AGAIN],
  ]) {
    const origin = new Origin();
    const late = await origin.open(before);
    late.setItem(DRAFT, 'old');
    const early = await origin.open(after);
    late.setItem(DRAFT, 'new');
    assert.deepEqual(draftsOf(early), ['new']);
    assert.deepEqual(draftsOf(await origin.open(after)), ['new']);
    assert.equal(origin.length, 1);
  }
});

test('a full storage converts what fits, and keeps the rest readable', async () => {
  for (const [text, fits] of [
    ['secret'.repeat(200), true],
    ['漢'.repeat(200), false],
  ] as const) {
    const origin = new Origin();
    origin.setItem(DRAFT, text);
    origin.quota = origin.text.length;
    const storage = await origin.open(ON);
    assert.equal(origin.getItem(DRAFT) === null, fits);
    assert.throws(() => storage.setItem(DRAFT, text.repeat(3)));
    assert.deepEqual(draftsOf(storage), [text]);
    origin.quota = origin.text.length;
    assert.deepEqual(draftsOf(await origin.open(OFF)), [text]);
  }
});

test('the drafts of a team that was left are decrypted too', async () => {
  const origin = new Origin();
  (await origin.open(ON)).setItem(DRAFT, 'secret');
  await origin.open(OFF, null);
  assert.deepEqual(draftsOf(origin), ['secret']);
});

test('an item in the first encrypted format stays readable', async () => {
  const origin = new Origin();
  const stored =
    'O0OSYEV43wOFS+sf4lEMIYNzBwYHHx43bjNGRBNxcT73dkgDI2HQVlxv0V5jNBIWvntXWBIDNAxOAv1alB9qZxNF7jncEeRlfF0AAQ==';
  const name = 'ringleaf.encrypted:36e0c99b0a07:a2daf79f7cd216c813a43fd1f12ee353';
  origin.setItem(name, Buffer.from(stored, 'base64').toString('utf16le'));
  assert.equal((await origin.open(ON)).getItem('ringleaf.tree:clinic'), 'secret');
});

test('the desktop app is sent every write that an erasure could remove', async (t) => {
  const origin = new Origin();
  const storage = await origin.open(ON);
  const requests: DesktopRequest[] = [];
  const asked = Promise.withResolvers<(event: object) => void>();
  const window = {
    ringleaf: { desktop: true },
    postMessage: ({ request }: { request: DesktopRequest }) => requests.push(request),
    addEventListener: (_: string, listener: (event: object) => void) => asked.resolve(listener),
    removeEventListener: () => undefined,
  };
  Object.assign(globalThis, { window });
  t.after(() => Reflect.deleteProperty(globalThis, 'window'));
  storage.setItem('ringleaf.tree:clinic', 'open');
  const rewriting = origin.open(ON_AGAIN, 'clinic', 'window-1', storage);
  const reply = await asked.promise;
  storage.setItem(DRAFT, 'secret');
  storage.removeItem('ringleaf.tree:clinic');

  const crashed = new Origin();
  for (const request of requests)
    if (request.type === 'erase-storage') for (const item of request.items) crashed.setItem(...item);
    else if (request.type === 'storage-change' && request.value !== null) crashed.setItem(request.name, request.value);
    else if (request.type === 'storage-change') crashed.removeItem(request.name);
  assert.deepEqual([crashed.items.size, crashed.text.includes('secret')], [1, false]);
  origin.items.clear();
  reply({ source: window, data: { type: 'ringleaf-desktop-erased', detail: true } });
  await rewriting;
  Reflect.deleteProperty(globalThis, 'window');
  assert.deepEqual([draftsOf(storage), draftsOf(await crashed.open(ON_AGAIN))], [['secret'], ['secret']]);
});

test('a damaged item is ignored and kept', async () => {
  const origin = new Origin();
  (await origin.open(ON)).setItem(DRAFT, 'secret');
  for (const [name, value] of origin.items) origin.setItem(name, value.slice(1));
  const { text } = origin;
  assert.deepEqual(draftsOf(await origin.open(OFF)), []);
  assert.equal(origin.text, text);
});
