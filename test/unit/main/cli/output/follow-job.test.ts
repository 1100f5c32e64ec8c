import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withProgress } from '../../../../../main/cli/output/follow-job.ts';
import type { Invocation } from '../../../../../main/cli/invocation.ts';

test('a request that waits for its job shows that job’s progress on a terminal', async (t) => {
  const { isTTY } = process.stderr;
  process.stderr.isTTY = true;
  t.after(() => void (process.stderr.isTTY = isTTY));
  const write = t.mock.method(process.stderr, 'write', () => true);
  const response = Promise.withResolvers<string>();
  const states = ['running', 'done'];
  const api = {
    jobs: () => ({
      jobs: [
        { id: 'own', kind: 'restore', startedAt: new Date().toISOString() },
        { id: 'earlier', kind: 'restore', startedAt: new Date(0).toISOString() },
      ],
    }),
    job({ id }: { id: string }) {
      if (states.length === 1) response.resolve(id);
      return Promise.resolve({ state: states.shift(), done: 3, total: 9 });
    },
  };
  // A real request keeps the process alive.
  const alive = setInterval(() => undefined, 1_000);
  t.after(() => clearInterval(alive));
  assert.equal(await withProgress({ api } as unknown as Invocation, 'restore', response.promise), 'own');
  assert.deepEqual(
    write.mock.calls.map((call) => call.arguments[0]),
    ['\r\x1b[Krunning: 3 of 9', '\r\x1b[K'],
  );
});
