/** Full-text search within a folder. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Api, KeyRow, Params } from '../../../../main/contract/index.ts';
import { searchRows } from '../../../../renderer/client/search-rows.ts';

const row = (key: string): KeyRow => ({
  key,
  siblings: 1,
  contentType: 'text/plain',
  size: 1,
  writtenBy: 'ada',
  writtenAt: '2026-11-20T14:02:00.000Z',
});

test('the search is limited to the folder and reports more hits', async () => {
  const asked: Params<'search'>[] = [];
  const search: Api['search'] = (question) => {
    asked.push(question);
    return Promise.resolve({
      hits: [
        { bucket: 'b', key: '2019/minutes', contentType: 'text/plain', where: 'text', snippet: '', writtenAt: '' },
      ],
      complete: true,
      next: '50',
    });
  };
  const keys: Api['keys'] = ({ prefix = '' }) => Promise.resolve({ keys: [row(prefix)] });
  const found = await searchRows({ search, keys }, { bucket: 'b', folder: '2019/', query: 'budget '.repeat(99) });
  assert.deepEqual([found.rows.map(({ key }) => key), found.hasMore, found.complete], [['2019/minutes'], true, true]);
  assert.deepEqual(
    asked.map(({ q, bucket, folder }) => [q.length, bucket, folder]),
    [[256, 'b', '2019/']],
  );
});

test('a cut answer is reported, and is not repeated', async () => {
  const search: Api['search'] = ({ loose }) => Promise.resolve({ hits: [], complete: false, cut: loose === true });
  const keys: Api['keys'] = () => Promise.resolve({ keys: [] });
  const found = await searchRows({ search, keys }, { bucket: 'b', folder: '', query: 'ung' });
  assert.deepEqual(found, { rows: [], hasMore: false, isCut: true, complete: true });
});

test('a failed or unfinished search is marked incomplete', async () => {
  const keys: Api['keys'] = () => Promise.resolve({ keys: [] });
  const sought = { bucket: 'b', folder: '', query: 'budget' };
  for (const search of [
    () => Promise.resolve({ hits: [], complete: false }),
    () => Promise.reject(new Error('busy')),
  ]) {
    assert.deepEqual(await searchRows({ search, keys }, sought), {
      rows: [],
      hasMore: false,
      isCut: false,
      complete: false,
    });
  }
  const hit = {
    bucket: 'b',
    key: 'minutes',
    contentType: 'text/plain',
    where: 'text' as const,
    snippet: '',
    writtenAt: '',
  };
  const lost = {
    search: () => Promise.resolve({ hits: [hit], complete: true }),
    keys: () => Promise.reject(new Error('busy')),
  };
  assert.equal(
    (await searchRows(lost, sought)).complete,
    false,
    'an unreadable row must mark the search as incomplete',
  );
});

test('a search is partial if any of its pages is', async () => {
  const search: Api['search'] = async ({ after }) => ({
    hits: [],
    complete: true,
    ...(after === undefined && { next: 'x', partial: true }),
  });
  const keys: Api['keys'] = async () => ({ keys: [] });
  assert.equal(
    (await searchRows({ search, keys }, { bucket: 'b', folder: '', query: 'oak', limit: 300 })).partial,
    true,
  );
});
