import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import { WriteGroups } from '../../../../../main/data/files/write-groups.ts';

/** An upload whose writes end when the test says so. */
class Upload {
  nowMs = 0;
  added = 0;
  readonly running: PromiseWithResolvers<void>[] = [];
  readonly writes = new WriteGroups({ nowMs: () => this.nowMs });

  async add(parts: number): Promise<void> {
    for (let part = 0; part < parts; part += 1) {
      this.added += 1;
      this.writes.add(() => {
        const write = Promise.withResolvers<void>();
        this.running.push(write);
        return write.promise;
      });
      await this.writes.ready();
    }
  }

  /** Ends the oldest writes. @returns the number of writes that run afterwards. */
  async end(count: number, afterMs = 0): Promise<number> {
    await turn();
    this.nowMs += afterMs;
    for (const { resolve } of this.running.splice(0, count)) resolve();
    await turn();
    return this.running.length;
  }
}

test('fast writes start in groups, and one group waits at most', async () => {
  const upload = new Upload();
  void upload.add(100);
  assert.deepEqual([await upload.end(0), await upload.end(3), await upload.end(1)], [4, 1, 4]);
  assert.equal(upload.added, 3 * 4);
});

test('slow writes return to a sliding window', async () => {
  const upload = new Upload();
  void upload.add(100);
  await upload.end(3);
  await upload.end(1);
  assert.deepEqual([await upload.end(1, 1_000), await upload.end(3), await upload.end(1, 1_000)], [4, 4, 4]);
});

test('writes that take seconds run two at a time, until they are faster again', async () => {
  const upload = new Upload();
  void upload.add(100);
  const running: number[] = [];
  for (let write = 0; write < 4; write += 1) running.push(await upload.end(1, 5_000));
  assert.deepEqual(running, [3, 2, 2, 2]);
  await upload.end(1);
  assert.equal(await upload.end(1, 1_000), 4);
});

test('an incomplete group is written without further parts', async () => {
  const upload = new Upload();
  void upload.add(6);
  await upload.end(3);
  const finished = upload.writes.finish().then(() => upload.running.length);
  assert.equal(await upload.end(1), 2);
  await upload.end(2);
  assert.equal(await finished, 0);
});

test('a failure drops the waiting writes and awaits the running ones', async () => {
  const upload = new Upload();
  const adding = upload.add(100);
  await upload.end(2);
  upload.running.shift()?.reject(new Error('no quorum'));
  await assert.rejects(adding, /no quorum/);
  const finished = assert.rejects(upload.writes.finish(), /no quorum/).then(() => upload.running.length);
  assert.equal(await upload.end(1), 0);
  assert.equal(await finished, 0);
});
