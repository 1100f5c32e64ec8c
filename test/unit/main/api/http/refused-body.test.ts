/** How long the rest of a refused body is read. A file of its own: other tests leave timers that the mocked clock takes for its own. */
import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { mock, test } from 'node:test';
import { setImmediate as turnOfLoop } from 'node:timers/promises';
import { discard } from '../../../../../main/api/http/exchange.ts';

/** @param looks Before each of the first so many, some more has come. @returns the look at which the connection was closed. */
async function closedAt(looks: number): Promise<number> {
  mock.timers.enable({ apis: ['setTimeout'] });
  try {
    const socket = { bytesRead: 0, isClosed: false, destroy: () => void (socket.isClosed = true) };
    discard(
      Object.assign(new EventEmitter(), {
        complete: false,
        resume: () => undefined,
        socket,
      }) as unknown as IncomingMessage,
    );
    for (let look = 1; look <= 100; look += 1) {
      if (look <= looks) socket.bytesRead += 1;
      mock.timers.tick(2_000);
      await turnOfLoop();
      if (socket.isClosed) return look;
    }
    return Infinity;
  } finally {
    mock.timers.reset();
  }
}

test('CL-184 a refused body is read on while it comes, for half a minute', async () => {
  assert.deepEqual([await closedAt(0), await closedAt(5), await closedAt(100)], [1, 6, 16]);
});
