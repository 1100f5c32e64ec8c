/** Reading parts that are present, missing or unreachable in a fake team. */
import assert from 'node:assert/strict';
import promises, { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { Files, type FilesInit } from '../../../../main/files/files.ts';
import { OpenedParts } from '../../../../main/files/opened-parts.ts';
import { PART_BYTES } from '../../../../main/formats/manifest.ts';
import type { PartsEngine } from '../../../../main/files/parts.ts';
import { manifestFor } from './manifests.ts';
import { DEFAULT_SETTINGS, type Command, type Outcome } from '../../../../p2p/index.ts';
import { EMPTY_CONTEXT } from '../../../../p2p/causality/causal-context.ts';

const PARTS = [Buffer.alloc(PART_BYTES, 1), Buffer.alloc(PART_BYTES, 2), Buffer.alloc(10, 3)];
const MANIFEST = manifestFor(PARTS, 'a/b');

function filesWith(
  answer: (index: number) => Buffer | undefined,
  kept?: FilesInit['kept'],
): { readonly files: Files; readonly asked: number[] } {
  const asked: number[] = [];
  const execute = (command: Command): Promise<Outcome> => {
    assert.ok(command.kind === 'get');
    const index = Number(command.key.split('/')[2]);
    asked.push(index);
    const value = answer(index);
    if (value === undefined)
      return Promise.resolve({ kind: 'unreachable', needed: 1, acks: 0, durable: 0, silent: ['m1', 'm2'] });
    return Promise.resolve({
      kind: 'read',
      context: 'c',
      siblings: [
        { value, contentType: '', dot: 'a:1', writtenBy: 'm1', writtenAt: 0, writeId: '', past: EMPTY_CONTEXT },
      ],
      base: undefined,
      replies: [],
      needed: 1,
      acks: 1,
      isMaybeStale: false,
    });
  };
  const engine: PartsEngine = {
    execute,
    bucketSettings: () => DEFAULT_SETTINGS,
    nameOf: (member) => ({ m1: 'Front desk', m2: 'NAS' })[member] ?? '',
  };
  return { files: new Files({ engine, roomBytes: () => Promise.resolve(Infinity), ...(kept && { kept }) }), asked };
}

test('FI-6 a missing part names the devices that may have it', async () => {
  const { files, asked } = filesWith(() => undefined);
  await assert.rejects(buffer(files.read(MANIFEST)), {
    code: 'QUORUM_UNREACHABLE',
    message: 'Part 1 of 3 of this file is on devices that cannot be reached now: Front desk, NAS.',
  });
  assert.deepEqual(asked, [0], 'nothing else is asked for before the first part is there');
});

test('FI-6 a part with wrong bytes is never served', async () => {
  const { files } = filesWith((index) => (index === 1 ? PARTS[0] : PARTS[index]));
  await assert.rejects(buffer(files.read(MANIFEST)), { code: 'QUORUM_UNREACHABLE' });
  assert.equal((await buffer(files.read(MANIFEST, 5, 25))).length, 20);
});

test('FI-1 a range is read from the parts that it touches', async () => {
  const { files, asked } = filesWith((index) => PARTS[index]);
  const whole = Buffer.concat(PARTS);
  for (const [start, end] of [
    [0, 1],
    [PART_BYTES - 1, PART_BYTES + 1],
    [PART_BYTES, 2 * PART_BYTES],
    [2 * PART_BYTES + 3, MANIFEST.size],
  ] as const) {
    assert.ok((await buffer(files.read(MANIFEST, start, end))).equals(whole.subarray(start, end)));
  }
  assert.deepEqual(asked, [0, 0, 1, 1, 2]);
});

test('FI-17 opened files are cached for offline use, evicting the oldest', async () => {
  const dataDir = await mkdtemp(join(tmpdir(), 'ringleaf-opened-'));
  try {
    const opened = (): OpenedParts =>
      new OpenedParts({ dataDir, team: 't', roomBytes: () => Promise.resolve(Infinity), bytesMax: MANIFEST.size });
    const kept = { opened: opened(), self: 'me' };
    await buffer(filesWith((index) => PARTS[index], kept).files.read(MANIFEST));
    const offline = filesWith(() => undefined, { opened: opened(), self: 'me' });
    assert.ok((await buffer(offline.files.read(MANIFEST))).equals(Buffer.concat(PARTS)));
    await writeFile(join(dataDir, 'opened', 't', MANIFEST.id, '0'), 'damaged');
    await assert.rejects(buffer(offline.files.read(MANIFEST)), { code: 'QUORUM_UNREACHABLE' });
    const other = { ...MANIFEST, id: 'B'.repeat(22) };
    await buffer(filesWith((index) => PARTS[index], { opened: opened(), self: 'me' }).files.read(other));
    await buffer(filesWith((index) => PARTS[index], { opened: opened(), self: 'me' }).files.read(other));
    assert.deepEqual(await readdir(join(dataDir, 'opened', 't')), [other.id]);
  } finally {
    await rm(dataDir, { recursive: true });
  }
});

test('FI-17 an undeletable cache folder does not hide files', async (t) => {
  const dataDir = await mkdtemp(join(tmpdir(), 'ringleaf-opened-'));
  try {
    await mkdir(join(dataDir, 'opened', 'former'), { recursive: true });
    const refusal = t.mock.method(promises, 'rm', () => Promise.reject(new Error('EBUSY')));
    syncBuiltinESMExports();
    const opened = new OpenedParts({ dataDir, team: 't', roomBytes: () => Promise.resolve(Infinity) });
    assert.equal(await opened.read(MANIFEST.id, 0), undefined);
    assert.equal(refusal.mock.callCount(), 1);
  } finally {
    t.mock.restoreAll();
    syncBuiltinESMExports();
    await rm(dataDir, { recursive: true });
  }
});
