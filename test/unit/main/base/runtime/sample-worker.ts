/** The worker of `thread.test.ts`. */
import { setTimeout as sleep } from 'node:timers/promises';
import { threadId } from 'node:worker_threads';
import { type Caller, serveThread } from '../../../../../main/base/runtime/thread.ts';
import { ApiError } from '../../../../../main/contract/api-error.ts';

const calls = {
  id: () => threadId,
  reverse(this: Caller, bytes: Uint8Array<ArrayBuffer>) {
    this.progress(bytes.length);
    this.transfer.push(bytes.buffer);
    return bytes.reverse();
  },
  fail(isExpected: boolean) {
    throw isExpected ? new ApiError('NOT_FOUND', 'no such sheet') : new RangeError('a bug');
  },
  exit: () => process.exit(1),
  /** Reports progress `steps` times, and then stalls for a minute. */
  async stall(this: Caller, steps: number) {
    for (let step = 1; step <= steps; step += 1) this.progress(await sleep(50, step));
    await sleep(60_000);
  },
  hoard: (mib: number) => sleep(60_000, Buffer.alloc(mib * 1024 ** 2, 1)),
};

export type SampleCalls = typeof calls;

serveThread(calls);
