/** Tests the pages of records that the table requests. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readRows, recordPage } from '../../../../../main/data/records/record-rows.ts';
import type { RowCache } from '../../../../../main/data/records/row-cache.ts';
import type { Command, IndexEntry, Outcome } from '../../../../../p2p/index.ts';
import { type Bucket, openBucket } from '../../exchange/sheets/bucket.ts';
import { expect } from '../../../../../main/base/engine/outcomes.ts';

const listed = (keys: readonly string[], size = 1, contentType = 'application/json') =>
  keys.map((key) => ({
    key,
    live: 1,
    siblings: 1,
    size,
    contentType,
    writtenBy: 'ada',
    writtenAt: 0,
    hash: new Uint8Array(8),
  }));

const emptyCache: Pick<RowCache, 'listing' | 'read'> = {
  listing: () => Promise.resolve(undefined),
  read: (_, entries, read) => Promise.all(entries.map(async ({ key }) => (await read(key)) ?? assert.fail())),
};

const pageOf = ({ engine }: Bucket, entries: readonly IndexEntry[]) =>
  recordPage(engine, emptyCache, { bucket: 'b', after: undefined, limit: 100 }, () =>
    Promise.resolve({ entries, next: 'last', partial: [] }),
  );

test('a page has its records’ values and counts the rest', async () => {
  const bucket = await openBucket([
    ['a', '{"n":1}'],
    ['b', '{"n":2}'],
    ['b', '{"n":3}'],
  ]);
  const page = await pageOf(bucket, [...listed(['a', 'b']), ...listed(['note.md'], 1, 'text/markdown')]);
  const contextOf = async (key: string) =>
    expect(await bucket.engine.execute({ kind: 'get', bucket: 'b', key }), 'read').context;
  assert.deepEqual(page, {
    rows: [
      { key: 'a', text: '{"n":1}', context: await contextOf('a'), siblings: 1 },
      { key: 'b', text: '{"n":3}', context: await contextOf('b'), siblings: 2, versions: ['{"n":2}', '{"n":3}'] },
    ],
    others: 1,
    files: ['note.md'],
    next: 'last',
  });
});

test('a page ends after half a MiB', async () => {
  const keys = ['a', 'b', 'c', 'd'];
  const bucket = await openBucket(keys.map((key) => [key, '{}']));
  const page = await pageOf(bucket, listed(keys, 300 * 1024));
  assert.deepEqual([page.rows.map(({ key }) => key), page.next], [['a', 'b'], 'b']);
  const large = await pageOf(bucket, listed(keys, 1024 * 1024));
  assert.deepEqual([large.rows.length, large.next], [1, 'a']);
});

test('an unreachable record is a row without a value', async () => {
  const asked: Command[] = [];
  const engine = {
    ...(await openBucket()).engine,
    execute(command: Command): Promise<Outcome> {
      asked.push(command);
      return Promise.resolve({ kind: 'unreachable', needed: 2, acks: 1, durable: 0 });
    },
  };
  assert.deepEqual(await readRows(engine, 'b', ['a']), [{ key: 'a', context: '', siblings: 1 }]);
  assert.deepEqual(
    asked.map((command) => (command.kind === 'get' ? command.r : undefined)),
    [undefined, 'one'],
    'the read must be retried with r=one',
  );
  assert.deepEqual(await readRows((await openBucket()).engine, 'b', ['gone']), []);
});
