import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { test } from 'node:test';
import { copyWithHeadroom, joinPieces } from '../../../../p2p/bytes/headroom.ts';

const VALUE = randomBytes(100_000);
const withHeadroom = (): Uint8Array => copyWithHeadroom(VALUE, (length) => Buffer.alloc(length, 0xff));

test('WR-23 the headroom of a value is used once', () => {
  const [value, heads] = [withHeadroom(), [randomBytes(90), randomBytes(200)]];
  const joined = heads.map((head) => joinPieces([head, value, new Uint8Array()]));
  assert.deepEqual(
    joined.map(({ buffer }) => buffer === value.buffer),
    [true, false],
  );
  for (const [at, head] of heads.entries()) assert.ok(Buffer.concat([head, VALUE]).equals(joined[at] ?? assert.fail()));
});

test('WR-23 a value is copied if it has too little headroom or is not last', () => {
  const view = Buffer.concat([VALUE, VALUE]).subarray(VALUE.length);
  for (const pieces of [
    [randomBytes(1_025), withHeadroom()],
    [randomBytes(9), withHeadroom(), randomBytes(1)],
    [randomBytes(9), view],
  ]) {
    const joined = joinPieces(pieces);
    assert.ok(Buffer.concat(pieces).equals(joined) && pieces.every(({ buffer }) => buffer !== joined.buffer));
  }
});
