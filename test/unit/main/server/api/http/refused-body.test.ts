/**
 * Draining a rejected body. This is a separate file, because timers left by other tests would confuse the mocked clock.
 */
import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { mock, test } from 'node:test';
import { setImmediate as turnOfLoop } from 'node:timers/promises';
import { discard } from '../../../../../../main/server/api/http/exchange.ts';

/**
 * @param looks The number of checks before which more data arrives. @returns the check at which the connection was
 * closed.
 */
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

test('a rejected body is drained for up to half a minute', async () => {
  assert.deepEqual([await closedAt(0), await closedAt(5), await closedAt(100)], [1, 6, 16]);
});
