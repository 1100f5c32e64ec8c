import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { importCommand, keyLine, settingsLine } from '../../../../../main/exchange/backup/backup-line.ts';
import { exportLines } from '../../../../../main/exchange/backup/transfer-export.ts';
import { importLines } from '../../../../../main/exchange/backup/transfer-import.ts';
import { encodeManifest, storedTypeOf } from '../../../../../main/base/formats/manifest.ts';
import { manifestFor } from '../../data/files/manifests.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import type { BackupSibling, Command, IndexEntry, Outcome } from '../../../../../p2p/index.ts';
import { PARTS_BUCKET, STAMP_MAX } from '../../../../../p2p/index.ts';
import { TOKEN_CHARS_MAX } from '../../../../../p2p/bounds.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';
import { loneDevice, replaceKey } from '../../../../members/engine-team.ts';

const SETTINGS = {
  n: 1,
  r: 'one',
  w: 'any',
  sloppy: false,
  resolution: 'lww',
  historyVersions: 5,
  historyDays: 60,
} as const;

const { engine: EMPTY } = await loneDevice();

/** An engine whose listings fail, so that the import cannot tell which keys are new. */
function unlisted(answer: (command: Command) => Outcome | Promise<Outcome>): Engine {
  return {
    ...EMPTY,
    clock: systemClock,
    execute: async (command) => (command.kind === 'list' ? { kind: 'overloaded', message: '' } : answer(command)),
  };
}

function sibling(key: string): BackupSibling {
  return {
    dot: 'a:1',
    value: Buffer.from(key),
    contentType: 't/x',
    writtenBy: 'm1',
    writtenAt: 1_000,
    writeId: 'w',
    seen: '',
  };
}

const entry = (key: string): IndexEntry => ({
  key,
  live: 1,
  siblings: 1,
  contentType: 't/x',
  size: 1,
  writtenBy: 'm1',
  writtenAt: 0,
  hash: new Uint8Array(8),
});

/** A team with these keys, two per page. The key `gone` is deleted. */
async function holding(
  keys: readonly string[],
  change: (command: Command) => Outcome | undefined = () => undefined,
): Promise<Engine> {
  const { engine } = await loneDevice();
  await engine.execute({ kind: 'set-bucket', bucket: 'z', settings: SETTINGS });
  for (const key of keys) await replaceKey(engine, { bucket: 'b', key }, [key], 't/x');
  if (keys.includes('gone')) await replaceKey(engine, { bucket: 'b', key: 'gone' }, [undefined]);
  return {
    ...engine,
    execute: async (command) =>
      change(command) ?? engine.execute(command.kind === 'list' ? { ...command, limit: 2 } : command),
  };
}

async function exported(engine: Engine, bucket?: string): Promise<string[]> {
  const lines: string[] = [];
  for await (const { text } of exportLines(engine, bucket)) lines.push(text);
  return lines;
}

async function* bodyOf(...lines: readonly string[]): AsyncGenerator<Buffer, void> {
  for (const line of lines) yield await Promise.resolve(Buffer.from(line.endsWith('\n') ? line : `${line}\n`));
}

const keyLineOf = (key: string, change: object = {}): string =>
  JSON.stringify({
    ...JSON.parse(keyLine('b', key, { kind: 'exported', context: 'ctx', siblings: [sibling(key)] })),
    ...change,
  });

test('an export has all keys in order, and all settings', async () => {
  const lines = (await exported(await holding(['a', 'b', 'c', 'gone', 'x']))).map((line) => JSON.parse(line));
  assert.deepEqual(
    lines.map(({ key, bucket }) => key ?? bucket),
    ['a', 'b', 'c', 'gone', 'x', 'z'],
  );
  assert.deepEqual(lines[3].siblings[0].deleted, true);
  assert.deepEqual(lines[5].settings, SETTINGS);
});

test('an export fails at an unreachable key', async () => {
  const refused: Outcome = { kind: 'unreachable', needed: 2, acks: 1, durable: 0 };
  const broken: ((command: Command) => Outcome | undefined)[] = [
    (command) => (command.kind === 'export' && command.key === 'c' ? refused : undefined),
    (command) =>
      command.kind === 'buckets' ? { kind: 'buckets', buckets: ['b'], configured: [], partial: [3] } : undefined,
    (command) => (command.kind === 'list' ? { kind: 'listed', entries: [], next: undefined, partial: [3] } : undefined),
  ];
  for (const change of broken)
    await assert.rejects(exported(await holding(['a', 'b', 'c'], change)), { code: 'QUORUM_UNREACHABLE' });
});

test('an export fails if a listing may be incomplete', async () => {
  const short = (command: Command): Outcome | undefined =>
    command.kind === 'list'
      ? { kind: 'listed', entries: [], next: undefined, partial: [], isMaybeStale: true }
      : undefined;
  await assert.rejects(exported(await holding(['a'], short)), { code: 'QUORUM_UNREACHABLE' });
});

test('on request an offline device exports what it has, and says so', async () => {
  const told: string[] = [];
  const asked: Command[] = [];
  const cutOff = (command: Command): Outcome | undefined => {
    asked.push(command);
    return command.kind === 'buckets'
      ? { kind: 'buckets', buckets: ['b'], configured: [], partial: [3], isMaybeStale: true }
      : undefined;
  };
  for await (const { text } of exportLines(await holding(['a', 'b'], cutOff), undefined, {
    isReachable: true,
    onStale: () => told.push('stale'),
  }))
    told.push(JSON.parse(text).key);
  assert.deepEqual(told, ['stale', 'a', 'b']);
  assert.ok(asked.every((command) => command.kind !== 'export' || command.acceptsStale === true));
});

test('on request an export has what can be reached', async () => {
  const short = (command: Command): Outcome | undefined => {
    if (command.kind !== 'list') return undefined;
    return {
      kind: 'listed',
      entries: [entry('a')],
      next: undefined,
      partial: [],
      isMaybeStale: true,
      away: ['m2', 'm3'],
    };
  };
  const told: unknown[] = [];
  await assert.rejects(exported(await holding(['a'], short), 'b'), {
    code: 'QUORUM_UNREACHABLE',
    facts: { needed: 1, acks: 0, durable: 0, silent: ['m2', 'm3'] },
  });
  for await (const { text } of exportLines(await holding(['a'], short), 'b', {
    isReachable: true,
    onStale: (missed) => told.push(missed),
  }))
    told.push(JSON.parse(text).key);
  assert.deepEqual(told, [{ away: ['m2', 'm3'] }, 'a']);
});

test('a backup lists files whose parts are unreachable', async () => {
  const manifest = manifestFor([Buffer.alloc(10)], 't/x');
  const beyond = (command: Command): Outcome | undefined => {
    if (command.kind === 'list')
      return { kind: 'listed', entries: [entry('film')], next: undefined, partial: [], isMaybeStale: true };
    if (command.kind !== 'export') return undefined;
    if (command.bucket === PARTS_BUCKET) return { kind: 'unreachable', needed: 1, acks: 0, durable: 0 };
    return {
      kind: 'exported',
      context: 'c',
      siblings: [{ ...sibling('film'), value: encodeManifest(manifest), contentType: storedTypeOf(manifest) }],
    };
  };
  const lines: unknown[] = [];
  for await (const { kind, isWithoutContents } of exportLines(await holding([], beyond), 'b', { isReachable: true }))
    lines.push([kind, isWithoutContents]);
  assert.deepEqual(lines, [['key', true]]);
});

// @tier ci
test('an export fails if devices go offline after it started', async () => {
  let lists = 0;
  const leaving = (command: Command): Outcome | undefined => {
    if (command.kind !== 'list') return undefined;
    lists += 1;
    return {
      kind: 'listed',
      entries: [entry('a')],
      next: undefined,
      partial: [],
      ...(lists > 1 && { away: ['m2', 'm3'] }),
    };
  };
  await assert.rejects(exported(await holding(['a'], leaving), 'b'), { code: 'QUORUM_UNREACHABLE' });
  const told: unknown[] = [];
  for await (const { text } of exportLines(await holding(['a'], leaving), 'b', {
    onStale: (missed) => told.push(missed),
  }))
    told.push(JSON.parse(text).key);
  assert.deepEqual(told, [{ away: ['m2', 'm3'] }, 'a']);
});

test('a line keeps bytes, types, times and ids', async () => {
  const one = fc.record<BackupSibling>(
    {
      dot: fc.integer({ min: 1 }).map((count) => `a:${count}`),
      value: fc.option(
        fc.oneof(
          fc.uint8Array(),
          fc.string({ unit: 'binary' }).map((text) => new TextEncoder().encode(text)),
        ),
        { nil: undefined },
      ),
      contentType: fc.constantFrom('t/x', 'a'),
      writtenBy: fc.constantFrom('m1', '12D3KooW'),
      writtenAt: fc.integer({ min: -8_640_000_000_000_000, max: 8_640_000_000_000_000 }),
      writeId: fc.string({ unit: 'grapheme', maxLength: 8 }),
      seen: fc.constantFrom('', 'AbC-_1'),
      stamp: fc.integer({ min: 0, max: STAMP_MAX }),
    },
    { requiredKeys: ['dot', 'value', 'contentType', 'writtenBy', 'writtenAt', 'writeId', 'seen'] },
  );
  await fc.assert(
    fc.property(fc.array(one, { minLength: 1 }), (siblings) => {
      const line = keyLine('b', 'k', { kind: 'exported', context: 'ctx', siblings });
      const command = importCommand({ number: 1, bytes: Buffer.from(line) }, true);
      const plain = siblings.map(({ value, contentType, ...rest }) => ({
        ...rest,
        value: value && Buffer.from(value),
        contentType: value === undefined ? '' : contentType,
      }));
      assert.deepEqual(command, {
        kind: 'import',
        bucket: 'b',
        key: 'k',
        context: 'ctx',
        siblings: plain,
        dryRun: true,
      });
    }),
    { examples: [[[{ ...sibling('k'), writtenAt: 8_640_000_000_000_000 }]]] },
  );
  const nulls = keyLine('b', 'k', {
    kind: 'exported',
    context: 'ctx',
    siblings: [{ ...sibling('k'), value: Buffer.alloc(1_000) }],
  });
  assert.ok(nulls.length < 2_000, 'escaping must not inflate the line');
  assert.deepEqual(importCommand({ number: 1, bytes: Buffer.from(settingsLine('b', SETTINGS)) }, false), {
    kind: 'import-bucket',
    bucket: 'b',
    settings: SETTINGS,
    dryRun: false,
  });
});

test('the merging setting is exported backward-compatibly', () => {
  const line = settingsLine('b', { ...SETTINGS, merging: 'auto' });
  assert.deepEqual([JSON.parse(line).settings, JSON.parse(line).merging], [SETTINGS, 'auto']);
  const command = importCommand({ number: 1, bytes: Buffer.from(line) }, false);
  assert.ok(command.kind === 'import-bucket');
  assert.deepEqual(command.settings, { ...SETTINGS, merging: 'auto' });
});

// @tier ci, portable
test('lines of another shape fail, each on its own', async () => {
  const good = JSON.parse(keyLineOf('k')).siblings[0];
  const bad = [
    'null',
    '[]',
    '"x"',
    '1',
    '{}',
    'not json',
    '{"bucket":"b","key":"k"}',
    keyLineOf('k', { key: '' }),
    keyLineOf('k', { key: 'a\u0000' }),
    keyLineOf('k', { bucket: 1 }),
    keyLineOf('k', { context: '!' }),
    keyLineOf('k', { context: 'x'.repeat(TOKEN_CHARS_MAX + 1) }),
    keyLineOf('k', { siblings: [] }),
    keyLineOf('k', { siblings: {} }),
    ...[
      { deleted: true },
      { value: null },
      { value: 1 },
      { encoding: 'hex' },
      { value: '!', encoding: 'base64' },
      { contentType: '' },
      { writtenBy: 'a\r\nb' },
      { writtenBy: '' },
      { writtenAt: 'yesterday' },
      { writtenAt: '2026-13-99T00:00:00Z' },
      { writtenAt: 5 },
      { dot: 7 },
      { dot: 'a'.repeat(100) },
      { writeId: 'x'.repeat(65) },
      { writeId: '\ud800' },
      { seen: '?' },
      { value: 'x'.repeat(1_048_577) },
      { stamp: STAMP_MAX + 1 },
      { stamp: -1 },
      { stamp: 0.5 },
    ].map((change) => keyLineOf('k', { siblings: [{ ...good, ...change }] })),
    '{"bucket":"b","settings":{}}',
    `{"bucket":"b","settings":${JSON.stringify({ ...SETTINGS, n: 0 })}}`,
    `{"bucket":"b","settings":${JSON.stringify({ ...SETTINGS, more: 1 })}}`,
  ];
  const asked: Command[] = [];
  const engine = unlisted((command) => {
    asked.push(command);
    return { kind: 'imported', written: 1, present: 2, superseded: 3, changed: 0 };
  });
  const report = await importLines(engine, bodyOf(...bad, '', keyLineOf('fine')), { dryRun: false });
  assert.deepEqual(
    report.failed.map(({ line }) => line),
    bad.map((_, index) => index + 1),
  );
  assert.ok(report.failed.every(({ error }) => ['BAD_REQUEST', 'VALUE_TOO_LARGE'].includes(error.code)));
  assert.deepEqual(
    [report.lines, report.failures, report.written, report.present, report.superseded],
    [bad.length + 1, bad.length, 1, 2, 3],
  );
  assert.deepEqual(
    asked.map((command) => command.kind === 'import' && command.key),
    ['fine'],
  );
});

test('lines for one key run in order, other lines concurrently', async () => {
  const underWay = new Set<string>();
  let most = 0;
  const engine = unlisted(async (command) => {
    assert.ok(command.kind === 'import' || command.kind === 'import-bucket');
    const id = command.kind === 'import' ? command.key : 'settings';
    assert.ok(!underWay.has(id), `two lines for ${id} ran concurrently`);
    if (id === 'settings') assert.equal(underWay.size, 0);
    underWay.add(id);
    most = Math.max(most, underWay.size);
    await new Promise((resolve) => setTimeout(resolve, 1));
    underWay.delete(id);
    return command.kind === 'import'
      ? { kind: 'imported', written: 1, present: 0, superseded: 0, changed: 0 }
      : { kind: 'bucket-imported', isTaken: true };
  });
  const keys = Array.from({ length: 100 }, (_, index) => keyLineOf(`k${index}`));
  const report = await importLines(
    engine,
    bodyOf(...keys, ...Array.from({ length: 5 }, () => keyLineOf('same')), settingsLine('b', SETTINGS), ...keys),
    { dryRun: false },
  );
  assert.deepEqual([report.lines, report.written, report.failures, report.settings.written], [206, 205, 0, 1]);
  assert.ok(most >= 16 && most <= 64, String(most));
});

test('commands are retried while the engine is overloaded', async () => {
  let times = 0;
  const engine = unlisted(() => {
    times += 1;
    return times % 3 === 0
      ? { kind: 'imported', written: 1, present: 0, superseded: 0, changed: 0 }
      : { kind: 'overloaded', message: 'm' };
  });
  const report = await importLines(engine, bodyOf(keyLineOf('a'), keyLineOf('b')), { dryRun: false });
  assert.deepEqual([report.written, report.failures], [2, 0]);
});

// @tier ci
test('lines wait for devices that do not answer', async (t) => {
  let [nowMs, backMs] = [0, 4_000];
  t.mock.method(performance, 'now', () => nowMs);
  const engine = unlisted(() => {
    nowMs += 2_500;
    return nowMs >= backMs
      ? { kind: 'imported', written: 1, present: 0, superseded: 0, changed: 0 }
      : { kind: 'unreachable', needed: 2, acks: 1, durable: 0 };
  });
  const back = await importLines(engine, bodyOf(keyLineOf('a')), { dryRun: false });
  assert.deepEqual([back.written, back.failures], [1, 0]);
  [nowMs, backMs] = [0, Infinity];
  const away = await importLines(engine, bodyOf(keyLineOf('a'), keyLineOf('b')), { dryRun: false });
  assert.deepEqual([away.written, away.failures, nowMs <= 20_000], [0, 2, true]);
});

// @tier ci
test('lines of absent devices do not hold up the others', async (t) => {
  let nowMs = 0;
  t.mock.method(performance, 'now', () => nowMs);
  const asked = new Map<string, number>();
  const engine = unlisted((command) => {
    const key = command.kind === 'import' ? command.key : assert.fail(command.kind);
    asked.set(key, (asked.get(key) ?? 0) + 1);
    if (!key.endsWith('7')) return { kind: 'imported', written: 1, present: 0, superseded: 0, changed: 0 };
    nowMs += 2_000;
    return { kind: 'unreachable', needed: 2, acks: 1, durable: 0 };
  });
  const report = await importLines(
    engine,
    bodyOf(...Array.from({ length: 100 }, (_, index) => keyLineOf(`k${index}`))),
    { dryRun: false },
  );
  assert.deepEqual([report.written, report.failures], [90, 10]);
  assert.ok((asked.get('k7') ?? 0) > 1);
  assert.deepEqual([asked.get('k67'), asked.get('k97')], [1, 1]);
});

test('refused lines are reported, at most 100', async () => {
  const engine = unlisted(() => ({ kind: 'read-only', message: 'the disk is full' }));
  const report = await importLines(
    engine,
    bodyOf(...Array.from({ length: 150 }, (_, index) => keyLineOf(`k${index}`))),
    { dryRun: true },
  );
  assert.deepEqual(
    [report.failures, report.failed.length, report.failed[0]?.line, report.failed[0]?.error.code],
    [150, 100, 1, 'STORE_READ_ONLY'],
  );
});

// @tier ci, portable
test('concurrent imports leave capacity for interactive requests', async () => {
  const batches = new Set<unknown>();
  const engine = unlisted((command) => {
    batches.add('batch' in command ? command.batch : undefined);
    return { kind: 'imported', written: 1, present: 0, superseded: 0, changed: 0 };
  });
  const lines = Array.from({ length: 1_000 }, (_, index) => keyLineOf(`k${index}`));
  const importOne = () => importLines(engine, bodyOf(...lines), { dryRun: false });
  await Promise.all(Array.from({ length: 8 }, importOne));
  assert.deepEqual([batches.size, batches.has(undefined)], [8, false]);
});
