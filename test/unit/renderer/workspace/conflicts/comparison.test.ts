import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hasAllChanges } from '../../../../../renderer/workspace/conflicts/documents/comparison.ts';
import { reading, sibling } from './support.ts';

test('a combined document has all changes only if a comparison proves it', async () => {
  const check = (saved: string) => {
    const [base, own, other] = [sibling('r:1', 'a\nb\nc'), sibling('a:2', saved), sibling('b:1', 'a\nb\nBen')];
    const api = {
      compareWorkbooks: () => assert.fail(),
      fileText: ({ dot }: { readonly dot: string }) =>
        Promise.resolve({ text: [base, own, other].find((one) => one.dot === dot)?.value ?? null }),
    };
    return hasAllChanges(api, { bucket: 'files', key: 'Offer.docx' }, reading([own, other], base), own);
  };
  assert.equal(await check('Ada\nb\nBen'), true);
  for (const saved of ['Ada\nb\nc', 'a\nb\nAda', '']) assert.equal(await check(saved), false);
});
