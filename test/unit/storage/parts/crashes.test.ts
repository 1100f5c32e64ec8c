// @tier ci
/** Part files survive `kill -9` and power loss at every step. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { openStore } from '../../../contract/tested-store.ts';
import { bytesOf } from '../../../contract/store-samples.ts';
import {
  deletePart,
  PART_BYTES,
  partBytes,
  partFilesOf,
  partRef,
  putPart,
  storeDir,
  SYNCS_FOLDERS,
} from './part-samples.ts';
import { crashing, untilFiles, WRITER } from './crashing.ts';

test('ST-160 a crash at any step keeps what was acknowledged, and leaves no damage and no orphan', async (t) => {
  const dir = storeDir(t);
  const states = [undefined, partBytes('first'), partBytes('second'), bytesOf('tombstone')];
  const copies: { readonly copy: string; readonly acknowledged: number }[] = [];
  let acknowledged = 0;
  const store = await openStore({ dir, ...crashing(dir, (copy) => copies.push({ copy, acknowledged })) });
  for (const mutation of [putPart(1, states[1]), putPart(1, states[2]), deletePart(1)]) {
    await store.commit([mutation]);
    acknowledged += 1;
  }
  await store.close();
  assert.ok(copies.length >= (SYNCS_FOLDERS ? 30 : 20), `only ${copies.length} crash points were tested`);
  for (const { copy, acknowledged: state } of copies) {
    const after = await openStore({ dir: copy, maintenanceDelayMs: 0 });
    const object = await after.read(partRef(1));
    assert.ok(
      states.slice(state, state + 2).some((one) => Buffer.from(one ?? []).equals(object ?? Buffer.of())),
      copy,
    );
    if (object?.length === 'tombstone'.length)
      assert.deepEqual(partFilesOf(copy), [], 'orphaned files must be removed without a sweep');
    await untilFiles(after, copy, Number(object?.length === PART_BYTES));
    await after.close();
  }
});

test('ST-160 acknowledged parts survive kill -9', async (t) => {
  const dir = storeDir(t);
  const child = spawn(process.execPath, [WRITER, dir, 'write'], { stdio: ['ignore', 'pipe', 'inherit'] });
  const exited = once(child, 'exit');
  const rounds = new Map<number, number>();
  for await (const line of createInterface(child.stdout)) {
    const [number = 0, round = 0] = line.split(' ').map(Number);
    rounds.set(number, round);
    if (round >= 5) child.kill('SIGKILL');
  }
  await exited;
  const store = await openStore({ dir, maintenanceDelayMs: 0 });
  for (const [number, round] of rounds) {
    const object = Buffer.from((await store.read(partRef(number))) ?? []);
    assert.ok([round, round + 1].some((one) => object.equals(partBytes(`${number} ${one}`))));
  }
  await untilFiles(store, dir, 8);
  await store.close();
});
