import assert from 'node:assert/strict';
import { test } from 'node:test';
import { crc32 } from 'node:zlib';
import * as fc from 'fast-check';
import { portableCrc32 } from '../../../../storage/base/crc32.ts';

test('the checksum for old Node versions equals zlib’s, also when it continues another', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 1_000, size: 'max' }), fc.uint8Array(), (first, second) => {
      assert.equal(portableCrc32(second, portableCrc32(first)), crc32(Buffer.concat([first, second])));
    }),
  );
});
