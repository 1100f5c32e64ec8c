import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { WRITE_ID_BYTES_MAX } from '../../../../p2p/bounds.ts';
import { asLastChanged, withLastChange } from '../../../../p2p/product/last-change.ts';

const ID = 'relinked-0123456789abcd';
const MOVE = { writtenBy: 'mover', writtenAt: 5 };

test('CV-111 copies of copies keep the last change', async () => {
  const authors = fc.oneof(fc.stringMatching(/^12D3KooW\w{44}$/), fc.stringMatching(/^[\w-]{1,43}$/));
  await fc.assert(
    fc.property(authors, fc.integer({ min: 0, max: 2 ** 43 - 1 }), (writtenBy, writtenAt) => {
      const first = withLastChange(ID, { writtenBy, writtenAt, writeId: '' });
      const writeId = withLastChange(ID, { ...MOVE, writeId: first });
      assert.deepEqual(asLastChanged({ ...MOVE, writeId }), { writtenBy, writtenAt, writeId });
      assert.ok(writeId.startsWith(ID.slice(0, 16)) && Buffer.byteLength(writeId) <= WRITE_ID_BYTES_MAX);
    }),
    { examples: [[`12D3KooW${'z'.repeat(44)}`, 2 ** 43 - 1]] },
  );
});

test('CV-111 a change that does not fit is omitted', () => {
  for (const change of [{ writtenBy: 'x'.repeat(44) }, { writtenBy: '' }, { writtenAt: -1 }, { writtenAt: 2 ** 43 }])
    assert.equal(withLastChange(ID, { ...MOVE, writeId: '', ...change }), ID);
});
