import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CombineDrafts } from '../../../../../renderer/workspace/conflicts/documents/combine-draft.ts';
import { lackingIn } from '../../../../../renderer/workspace/conflicts/documents/comparison.ts';
import { reading, sibling } from './support.ts';

/** Ben has changed the last line. */
function check(saved: string, decided: readonly string[] = [], key = 'Offer.docx') {
  const [base, own, other] = [sibling('r:1', 'a\nb\nc'), sibling('a:2', saved), sibling('b:1', 'a\nb\nBen')];
  const api = {
    compareWorkbooks: () => Promise.resolve({ comparison: null, exceeded: { rows: 50, cells: 250 } }),
    fileText: ({ dot }: { readonly dot: string }) =>
      Promise.resolve({ text: [base, own, other].find((one) => one.dot === dot)?.value ?? null }),
  };
  const versions = { read: reading([own, other], base), own, labelOf: () => 'Ben' };
  return lackingIn(api, { bucket: 'files', key }, versions, new Set(decided));
}

test('a combined document has all changes only if a comparison proves it', async () => {
  assert.equal((await check('Ada\nb\nBen')).isComplete, true);
  for (const saved of ['Ada\nb\nc', 'a\nb\nAda', '']) assert.equal((await check(saved)).isComplete, false);
});

test('a saved file lacks what was not copied or copied wrongly, but no decided conflict', async () => {
  assert.equal((await check('Ada\nb\nc')).count, 1);
  const { changes, count } = await check('a\nb\nBne');
  assert.equal(count, 1);
  const decided = await check(
    'a\nb\nAda',
    changes.map(({ id }) => id),
  );
  assert.deepEqual([decided.count, decided.isComplete], [0, false]);
});

test('a workbook that is too large to compare names the limit', async () => {
  assert.match((await check('a', [], 'Log.xlsx')).error ?? '', /50 rows and 250 filled cells/);
});

test('a Combine draft of 0.9 opens whole', () => {
  const stored =
    '{"version":1,"opened":{"path":"/tmp/Offer.docx"},"writtenAt":["2026-12-01T09:00:00.000Z"],"ticks":["[\\"cell\\",[\\"S\\"],\\"B2\\",[\\"9\\"]]"]}';
  const storage = { getItem: () => stored, setItem: () => assert.fail(), removeItem: () => assert.fail() };
  assert.deepEqual(new CombineDrafts(storage, 'team').read({ bucket: 'files', key: 'Offer.docx' }), JSON.parse(stored));
});
