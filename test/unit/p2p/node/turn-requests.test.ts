/** How the driver groups the requests of one event loop turn, on a real store. */
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { inBatches } from '../../../../main/base/engine/batches.ts';
import type { NodeConfig } from '../../../../p2p/config.ts';
import type { Command, Outcome } from '../../../../p2p/kernel/commands.ts';
import { openStore } from '../../../../storage/index.ts';
import { startDriver } from './real-driver.ts';

const MIB = 1024 * 1024;

async function alone(context: TestContext, config: Partial<NodeConfig> = {}) {
  const root = await mkdtemp(join(tmpdir(), 'ringleaf-turn-'));
  const store = await openStore({ dir: join(root, 'store') });
  const { driver, clock } = await startDriver(store, [], config);
  context.after(async () => {
    driver.stop();
    clock.stop();
    await store.close();
    await rm(root, { recursive: true });
  });
  const engine = { execute: (command: Command): Promise<Outcome> => driver.execute(command) };
  // The first write waits for a lease of dots.
  await engine.execute(put('first'));
  return { driver, store, engine };
}

function put(key: string, value = new TextEncoder().encode(key)): Command {
  return { kind: 'put', bucket: 'b', key, value, contentType: 'text/plain' };
}

function keys(count: number): readonly string[] {
  return Array.from({ length: count }, (_, index) => `k${index}`);
}

test('AC-24 single requests of one turn make one commit', async (context) => {
  const { engine, store } = await alone(context);
  const commit = context.mock.method(store, 'commit');
  const outcomes = await Promise.all(keys(40).map((key) => engine.execute(put(key))));
  assert.deepEqual(new Set(outcomes.map(({ kind }) => kind)), new Set(['written']));
  const objects = commit.mock.calls.map(
    ({ arguments: [batch] }) => batch.filter(({ kind }) => kind === 'object').length,
  );
  assert.deepEqual(
    objects.filter((count) => count > 0),
    [40],
  );
});

// @tier ci, portable
test('AC-24 marked commands are admitted as batches of at most 1,000, and each gets its own outcome', async (context) => {
  const { engine } = await alone(context, { requestsMax: 3 });
  const batched = inBatches(engine);
  const names = keys(2_500);
  const written = await Promise.all(names.map((key) => batched.execute(put(key))));
  assert.deepEqual(new Set(written.map(({ kind }) => kind)), new Set(['written']));
  const read = await Promise.all(keys(3_001).map((key) => batched.execute({ kind: 'get', bucket: 'b', key })));
  assert.deepEqual(
    read.map((one) => (one.kind === 'read' ? new TextDecoder().decode(one.siblings[0]?.value) : one.kind)),
    [...names, ...keys(500).map(() => ''), 'overloaded'],
  );
});

test('AC-24 a stop answers the requests that wait for the end of the turn', async (context) => {
  const { driver, engine } = await alone(context);
  const waiting = [engine.execute(put('a')), inBatches(engine).execute(put('b'))];
  driver.stop();
  assert.deepEqual(
    (await Promise.all(waiting)).map(({ kind }) => kind),
    ['overloaded', 'overloaded'],
  );
});

test('AC-25 the large objects of a step are handed to the engine before more are read', async (context) => {
  const { engine, store } = await alone(context);
  const names = keys(6);
  for (const key of names) await engine.execute(put(key, new Uint8Array(MIB)));
  const read = context.mock.method(store, 'read');
  const readsAtAnswer = await Promise.all(
    names.map((key) => engine.execute({ kind: 'get', bucket: 'b', key }).then(() => read.mock.callCount())),
  );
  assert.deepEqual(readsAtAnswer, [2, 3, 4, 5, 6, 6]);
});

test('AC-24 a bug in the start of a request rejects the requests of its turn, and later ones work', async (context) => {
  const { engine } = await alone(context, { batchKeysAtOnce: 1 });
  const broken = Object.defineProperty(put('a'), 'contentType', { get: () => assert.fail('a bug'), enumerable: false });
  const batch = Symbol('batch');
  await assert.rejects(engine.execute(Object.assign(broken, { batch })), /a bug/);
  assert.equal((await inBatches(engine).execute(put('b'))).kind, 'written');
});

test('AC-26 a batch reads no more once its values fill the memory of requests', async (context) => {
  const { engine } = await alone(context, { batchKeysAtOnce: 1, requestsBytesMax: 2.5 * MIB });
  const names = keys(5);
  for (const key of names) await engine.execute(put(key, new Uint8Array(MIB)));
  const batched = inBatches(engine);
  const outcomes = await Promise.all(names.map((key) => batched.execute({ kind: 'get', bucket: 'b', key })));
  assert.deepEqual(
    outcomes.map(({ kind }) => kind),
    ['read', 'read', 'read', 'overloaded', 'overloaded'],
  );
});

test('SC-195 each write of a round has its notice and its entry in the change log', async (context) => {
  const { driver, engine, store } = await alone(context);
  await engine.execute({ kind: 'set-bucket', bucket: 'b', settings: { resolution: 'lww' } });
  const query = { after: undefined, includes: () => true, prefix: '', limit: 10, isSalted: false };
  const start = await store.changes.read(query);
  const keysBefore = store.counts().keys;
  const notices: string[] = [];
  driver.onNotice((notice) => void ('key' in notice && notices.push(notice.kind)));
  const { mock } = context.mock.method(store, 'commit');
  const values = [Uint8Array.of(1), Uint8Array.of(2), undefined, Uint8Array.of(3)];
  await Promise.all(
    values.map((value) => engine.execute({ kind: 'put', bucket: 'b', key: 'hot', value, contentType: 'text/plain' })),
  );
  assert.equal(mock.calls.filter(({ arguments: [batch] }) => batch.some(({ kind }) => kind === 'object')).length, 1);
  assert.deepEqual(notices, ['put', 'put', 'delete', 'put']);
  const logged = await store.changes.read({ ...query, after: start?.cursor });
  assert.deepEqual(
    logged?.changes.map(({ type }) => type),
    notices,
  );
  const history = await engine.execute({ kind: 'history', bucket: 'b', key: 'hot' });
  assert.equal(history.kind === 'history' && history.versions.length, 2);
  assert.deepEqual([store.counts().keys - keysBefore, await store.deletions(undefined, 1)], [1, []]);
  assert.deepEqual((await store.scan(undefined, 10)).miscounted, []);
});
