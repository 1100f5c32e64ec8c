/** Tests the pages of records that the table requests. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readRows, recordPage } from '../../../../../main/data/records/record-rows.ts';
import type { RowCache } from '../../../../../main/data/records/row-cache.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { DEFAULT_SETTINGS, type Command, type IndexEntry, type Outcome } from '../../../../../p2p/index.ts';
import { entryOf, OneBucket } from '../../exchange/sheets/one-bucket.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';

const listed = (keys: readonly string[], size = 1, contentType = 'application/json') =>
  keys.map((key) => ({ ...entryOf(key), size, contentType }));

const emptyCache: Pick<RowCache, 'listing' | 'read'> = {
  listing: () => Promise.resolve(undefined),
  read: (_, entries, read) => Promise.all(entries.map(async ({ key }) => (await read(key)) ?? assert.fail())),
};

const pageOf = ({ engine }: OneBucket, entries: readonly IndexEntry[]) =>
  recordPage(engine, emptyCache, { bucket: 'b', after: undefined, limit: 100 }, () =>
    Promise.resolve({ entries, next: 'last', partial: [] }),
  );

test('a page has its records’ values and counts the rest', async () => {
  const bucket = new OneBucket().put('a', '{"n":1}').put('b', '{"n":2}', '{"n":3}');
  const page = await pageOf(bucket, [...listed(['a', 'b']), ...listed(['note.md'], 1, 'text/markdown')]);
  assert.deepEqual(page, {
    rows: [
      { key: 'a', text: '{"n":1}', context: 'seen', siblings: 1 },
      { key: 'b', text: '{"n":3}', context: 'seen', siblings: 2 },
    ],
    others: 1,
    files: ['note.md'],
    next: 'last',
  });
});

test('a page ends after half a MiB', async () => {
  const keys = ['a', 'b', 'c', 'd'];
  const bucket = keys.reduce((all, key) => all.put(key, '{}'), new OneBucket());
  const page = await pageOf(bucket, listed(keys, 300 * 1024));
  assert.deepEqual([page.rows.map(({ key }) => key), page.next], [['a', 'b'], 'b']);
  const large = await pageOf(bucket, listed(keys, 1024 * 1024));
  assert.deepEqual([large.rows.length, large.next], [1, 'a']);
});

test('an unreachable record is a row without a value', async () => {
  const asked: Command[] = [];
  const engine = {
    bucketSettings: () => DEFAULT_SETTINGS,
    clock: systemClock,
    execute(command: Command): Promise<Outcome> {
      asked.push(command);
      return Promise.resolve({ kind: 'unreachable', needed: 2, acks: 1, durable: 0 });
    },
  } as unknown as Engine;
  assert.deepEqual(await readRows(engine, 'b', ['a']), [{ key: 'a', context: '', siblings: 1 }]);
  assert.deepEqual(
    asked.map((command) => (command.kind === 'get' ? command.r : undefined)),
    [undefined, 'one'],
    'the read must be retried with r=one',
  );
  assert.deepEqual(await readRows(new OneBucket().engine, 'b', ['gone']), []);
});
