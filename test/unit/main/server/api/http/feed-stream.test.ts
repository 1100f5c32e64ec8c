import assert from 'node:assert/strict';
import type { ServerResponse } from 'node:http';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { FeedStream } from '../../../../../../main/server/api/http/feed-stream.ts';

test('only a heartbeat sends the cursor of an empty page, and an error ends the stream', async () => {
  const response = new PassThrough({ highWaterMark: 1 });
  const stream = new FeedStream(response as unknown as ServerResponse);
  const running = stream.run('0', async (since) => {
    if (since === '3') throw new Error('expired');
    if (since === '1') stream.heartbeat();
    else stream.wake();
    return { changes: [], cursor: String(Number(since) + 1), more: false };
  });
  assert.deepEqual((await text(response)).match(/id: \d/g), ['id: 0', 'id: 2']);
  await running;
});
