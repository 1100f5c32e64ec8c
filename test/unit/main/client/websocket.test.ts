import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeFrame, frameReader } from '../../../../main/client/websocket.ts';

const hex = (text: string): Buffer => Buffer.from(text.replaceAll(' ', ''), 'hex');

test('a frame has the shortest length field and a mask', () => {
  const headers = {
    0: '81 80',
    125: '81 fd',
    126: '81 fe 007e',
    65_535: '81 fe ffff',
    65_536: '81 ff 0000000000010000',
  };
  for (const [length, header] of Object.entries(headers)) {
    const text = 'x'.repeat(Number(length));
    assert.ok(encodeFrame(text).equals(Buffer.concat([hex(`${header} 00000000`), Buffer.from(text)])), length);
  }
});

test('fragments and control frames are read however the stream is split', () => {
  const stream = Buffer.concat([
    // A ping interrupts the two fragments of "€". A pong and an empty message follow.
    hex('01 01 e2  89 02 6869  80 02 82ac  8a 01 21  81 00'),
    hex('81 7e 0100'),
    Buffer.alloc(256, 'a'),
    hex('81 7f 0000000000010000'),
    Buffer.alloc(65_536, 'b'),
    hex('88 02 03e9'),
  ]);
  for (const size of [1, 3, 7, stream.length]) {
    const seen = { text: '', replies: [] as Buffer[], closes: 0 };
    const read = frameReader({
      text: (piece) => (seen.text += piece),
      reply: (frame) => seen.replies.push(frame),
      close: () => (seen.closes += 1),
    });
    for (let at = 0; at < stream.length; at += size) read(stream.subarray(at, at + size));
    const text = `€${'a'.repeat(256)}${'b'.repeat(65_536)}`;
    assert.deepEqual(seen, { text, replies: [hex('8a 82 00000000 6869')], closes: 1 });
  }
});
