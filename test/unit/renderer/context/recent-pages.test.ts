/** The list of recently opened notes. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KeyPage, Params } from '../../../../main/contract/index.ts';
import { RecentPages, existingPages } from '../../../../renderer/context/recent-pages.ts';
import { reading, sibling } from '../workspace/conflicts/support.ts';

function storage(kept = new Map<string, string>()) {
  return {
    getItem: (name: string) => kept.get(name) ?? null,
    setItem: (name: string, value: string) => void kept.set(name, value),
    kept,
  };
}

const keysOf = (recent: RecentPages, team = 't'): readonly string[] => recent.of(team).map(({ key }) => key);

test('recent notes are listed newest first, without duplicates', () => {
  const there = storage();
  const recent = new RecentPages(there);
  for (const key of ['a', 'b', 'a', 'c']) recent.visit('t', { bucket: 'notes', key });
  recent.visit('other', { bucket: 'notes', key: 'd' });
  assert.deepEqual(keysOf(new RecentPages(there)), ['c', 'a', 'b']);
  for (let at = 0; at < 100; at += 1) recent.visit('t', { bucket: 'notes', key: `n${at}` });
  assert.equal(keysOf(recent).length, 30);
});

test('full or corrupt storage causes no error', () => {
  const full = {
    getItem: () => '{"not": ["a list',
    setItem: () => {
      throw new Error('QuotaExceededError');
    },
  };
  const recent = new RecentPages(full);
  recent.visit('t', { bucket: 'notes', key: 'a' });
  assert.deepEqual(keysOf(recent), []);
  assert.deepEqual(
    keysOf(
      new RecentPages(
        storage(new Map([['ringleaf.recent', '[1, {"team": "t"}, {"team": "t", "bucket": "b", "key": "k"}]']])),
      ),
    ),
    ['k'],
  );
});

test('deleted notes are dropped, and uncheckable ones are kept', async () => {
  const row = (key: string, contentType: string) => ({
    key,
    contentType,
    siblings: 1,
    size: 1,
    writtenBy: 'ada',
    writtenAt: '',
  });
  const pages: Readonly<Record<string, KeyPage>> = {
    plan: { keys: [row('plan', 'application/json')] },
    gone: { keys: [row('gone too', 'text/plain')] },
    away: { keys: [], partial: [3] },
  };
  const keys = async ({ prefix = '' }: Params<'keys'>): Promise<KeyPage> =>
    pages[prefix] ?? Promise.reject(new Error('nobody answers'));
  const found = await existingPages(
    { keys, get: () => assert.fail('nothing has moved') },
    ['plan', 'gone', 'away', 'silent'].map((key) => ({ bucket: 'notes', key, contentType: 'text/markdown' })),
  );
  assert.deepEqual(
    found.map(({ key, contentType }) => [key, contentType]),
    [
      ['plan', 'application/json'],
      ['away', 'text/markdown'],
      ['silent', 'text/markdown'],
    ],
  );
});

test('a recent page follows its note, and is listed once', async () => {
  const row = { contentType: 'text/plain', siblings: 1, size: 1, writtenBy: 'ada', writtenAt: '' };
  const to = { bucket: 'notes', key: 'new' };
  const keys = async ({ prefix: key = '' }: Params<'keys'>): Promise<KeyPage> => ({
    keys: [{ ...row, key, deleted: true, moved: true }],
  });
  const get = async ({ key }: Params<'get'>) =>
    key === to.key ? reading([sibling('ada:2', 'text')]) : { ...reading([sibling('ada:1', null)]), movedTo: to };
  const pages = ['old', 'older'].map((key) => ({ bucket: 'notes', key, contentType: '' }));
  assert.deepEqual(await existingPages({ keys, get }, pages), [{ ...to, contentType: 'text/plain' }]);
});
