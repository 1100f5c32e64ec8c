/** Forwards frames between two packet sockets. `shaped-wire.ts` starts it with a shape and their descriptors. */
import { read, writeSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import type { LinkShape } from './shaped-wire.ts';

const FRAME_BYTES_MAX = 65_536;

const [shape = '', one, other] = process.argv.slice(2);
const { delayMs, jitterMs = 0, loss = 0 }: LinkShape = JSON.parse(shape);

try {
  setPriority(constants.priority.PRIORITY_HIGH);
} catch {
  // An ordinary user may not raise it. Busy cores then add jitter.
}
forward(Number(one), Number(other));
forward(Number(other), Number(one));
// Ends with its parent. `process.exit` would wait for the blocked reads.
process.stdin.resume().on('end', () => process.kill(process.pid, 'SIGKILL'));
console.log('ready');

function forward(from: number, to: number): void {
  const buffer = Buffer.alloc(FRAME_BYTES_MAX);
  const delayed: { readonly frame: Buffer; readonly dueMs: number }[] = [];
  const sendDue = (): void => {
    for (let next = delayed[0]; next !== undefined; next = delayed[0]) {
      const waitMs = next.dueMs - performance.now();
      if (waitMs > 0) return void setTimeout(sendDue, waitMs);
      delayed.shift();
      try {
        writeSync(to, next.frame);
      } catch {
        // A device that is down or full loses the frame, as a real one would.
      }
    }
  };
  const receive = (): void => {
    read(from, buffer, 0, buffer.length, null, (error, bytes) => {
      if (error !== null) throw error;
      if (Math.random() >= loss) {
        const dueMs = performance.now() + delayMs + Math.random() * jitterMs;
        if (delayed.push({ frame: Buffer.from(buffer.subarray(0, bytes)), dueMs }) === 1) sendDue();
      }
      receive();
    });
  };
  receive();
}
