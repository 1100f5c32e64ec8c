/** Tests folders that exist without notes. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keepFolder, madeFolders } from '../../../../../main/data/folders/made-folders.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { DEFAULT_SETTINGS, type BucketSettings, type Command, type Outcome } from '../../../../../p2p/index.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';

function fakeEngine(): Engine {
  const all = new Map<string, BucketSettings>();
  const configured = () => [...all].map(([bucket, settings]) => ({ bucket, settings }));
  const bucketSettings = (bucket: string): BucketSettings => all.get(bucket) ?? DEFAULT_SETTINGS;
  const execute = async (command: Command): Promise<Outcome> => {
    if (command.kind === 'buckets') return { kind: 'buckets', buckets: [], configured: configured(), partial: [] };
    if (command.kind === 'import-bucket') {
      all.set(command.bucket, command.settings);
      return { kind: 'bucket-imported', isTaken: true };
    }
    if (command.kind !== 'set-bucket') throw new Error(command.kind);
    const settings = { ...bucketSettings(command.bucket), ...command.settings };
    all.set(command.bucket, settings);
    return { kind: 'settings', settings };
  };
  return { clock: systemClock, execute, bucketSettings, bucketsWithSettings: configured } as unknown as Engine;
}

test('an empty folder exists until it is removed', async () => {
  const engine = fakeEngine();
  await keepFolder(engine, 'Projects', true);
  await keepFolder(engine, 'Büro', true);
  assert.deepEqual(madeFolders(engine), ['Projects', 'Büro']);
  assert.equal(engine.bucketSettings('Projects').n, 'all', 'the folder must be stored on every device');
  await keepFolder(engine, 'Projects', false);
  assert.deepEqual(madeFolders(engine), ['Büro']);
  await keepFolder(engine, 'Projects', true);
  assert.deepEqual(madeFolders(engine), ['Projects', 'Büro'], 'a removed folder can be created again');
});

test('a name too long for the marker prefix is refused', async () => {
  const engine = fakeEngine();
  await assert.rejects(keepFolder(engine, 'ü'.repeat(60), true), { code: 'BAD_REQUEST', message: /up to 111 bytes/ });
  assert.deepEqual(madeFolders(engine), []);
});
