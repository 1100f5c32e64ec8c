import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { KeyOrder } from '../../../../../main/base/engine/key-order.ts';
import type { Command, EarlierVersion, Outcome, ReadSibling } from '../../../../../p2p/index.ts';
import { EMPTY_CONTEXT } from '../../../../../p2p/causality/causal-context.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';
import { previewRestore, restoreBucket } from './restoring.ts';

/**
 * Versions of a key as `[timestamp, text]`, oldest first. `null` is a deletion, and the last entry is the current
 * version.
 */
type Life = readonly (readonly [writtenAt: number, text: string | null])[];

const VERSIONS_MAX = 3;
const WRITTEN_AT = 50;

interface Team {
  /** The other devices are offline, so their history is missing and no write reaches a quorum. */
  readonly isAlone?: boolean;
  /** If absent, the history has no gaps. */
  readonly unbroken?: number;
  /** Simulates writes without a context; the value is the current wall-clock time in milliseconds. */
  readonly lwwAt?: number;
  /** Devices that are offline while a majority is online. */
  readonly silent?: readonly string[];
  /** The number of writes that succeed before the disk is full. */
  room?: number;
}

function engineWith(
  lives: Readonly<Record<string, Life>>,
  team: Team = {},
): { readonly engine: Engine; readonly written: Record<string, string | null> } {
  const { isAlone = false, unbroken, lwwAt, silent = [] } = team;
  const written: Record<string, string | null> = {};
  const later: Record<string, Life> = {};
  const siblingsOf = (key: string): readonly ReadSibling[] =>
    [...(lives[key] ?? []), ...(later[key] ?? [])].map(([writtenAt, text], at) => ({
      value: text === null ? undefined : Buffer.from(text),
      contentType: text === null ? '' : 'text/plain',
      dot: `a:${at + 1}`,
      writtenBy: 'ada',
      writtenAt,
      writeId: '',
      past: EMPTY_CONTEXT,
      ...(at === 0 && { isFirst: true }),
    }));
  const historyOf = (key: string): readonly EarlierVersion[] =>
    siblingsOf(key)
      .flatMap((version, at, all): readonly EarlierVersion[] => {
        const next = all[at + 1];
        if (next === undefined || version.value === undefined) return [];
        return [{ ...version, ...(unbroken !== 0 && { until: next.writtenAt }) }];
      })
      .slice(-VERSIONS_MAX)
      .reverse();
  const contextOf = (key: string): string => `seen ${siblingsOf(key).length}`;
  const execute = (command: Command): Outcome => {
    switch (command.kind) {
      case 'list':
        return {
          kind: 'listed',
          next: undefined,
          partial: [],
          ...(isAlone && { isMaybeStale: true, away: ['ben', 'cleo'] }),
          entries: Object.keys(lives).map((key) => ({
            key,
            live: 1,
            siblings: 1,
            contentType: '',
            size: 1,
            writtenBy: 'ada',
            writtenAt: siblingsOf(key).at(-1)?.writtenAt ?? 0,
            hash: new Uint8Array(8),
          })),
        };
      case 'get':
        if (isAlone && command.r !== 'one') return { kind: 'unreachable', needed: 2, acks: 1, durable: 0 };
        return {
          kind: 'read',
          context: contextOf(command.key),
          siblings: siblingsOf(command.key).slice(-1),
          base: undefined,
          replies: [],
          needed: 1,
          acks: 1,
          isMaybeStale: isAlone,
        };
      case 'history':
        if (isAlone && command.r !== 'one') return { kind: 'unreachable', needed: 2, acks: 1, durable: 0 };
        return {
          kind: 'history',
          context: 'now',
          siblings: siblingsOf(command.key).slice(-1),
          versions: historyOf(command.key),
          unbroken: unbroken ?? historyOf(command.key).length,
          replies: [],
          silent: isAlone ? ['ben', 'cleo'] : silent,
          isWhole: true,
        };
      case 'put':
        if (isAlone && command.w !== 'any') return { kind: 'unreachable', needed: 2, acks: 1, durable: 0 };
        if (team.room === 0) return { kind: 'read-only', message: 'The disk is full.' };
        if (team.room !== undefined) team.room -= 1;
        assert.equal(command.context, contextOf(command.key));
        written[command.key] = command.value === undefined ? null : Buffer.from(command.value).toString();
        later[command.key] = [...(later[command.key] ?? []), [WRITTEN_AT, written[command.key] ?? null]];
        return {
          kind: 'written',
          context: contextOf(command.key),
          copies: [],
          needed: 1,
          acks: 1,
          siblings: 1,
          hereOnly: false,
        };
      default:
        throw new Error(command.kind);
    }
  };
  return {
    written,
    engine: {
      clock: systemClock,
      keyOrder: new KeyOrder(),
      execute: (command: Command) => Promise.resolve(execute(command)),
      bucketSettings: () => ({
        historyVersions: VERSIONS_MAX,
        historyDays: 30,
        ...(lwwAt !== undefined && { resolution: 'lww' }),
      }),
      earliestMs: () => lwwAt ?? WRITTEN_AT,
    } as unknown as Engine,
  };
}

const LIVES: Readonly<Record<string, Life>> = {
  changed: [
    [1, 'then'],
    [20, 'now'],
  ],
  deleted: [
    [1, 'then'],
    [20, null],
  ],
  created: [[20, 'new']],
  untouched: [[1, 'old']],
  same: [
    [1, 'x'],
    [15, 'y'],
    [20, 'x'],
  ],
  forgotten: [
    [1, 'a'],
    [20, 'b'],
    [21, 'c'],
    [22, 'd'],
    [23, 'e'],
  ],
};

test('a bucket is restored to an earlier time, including deleted keys', async () => {
  const { engine, written } = engineWith(LIVES);
  const { job, ...report } = await restoreBucket(engine, { bucket: 'b', prefix: '', at: 10, dryRun: false });
  assert.deepEqual(written, { changed: 'then', deleted: 'then', created: null });
  assert.match(job ?? '', /^[0-9a-f]{16}$/);
  const undo = { undoAt: '1970-01-01T00:00:00.023Z', undoApart: [{ key: 'deleted', version: null }], undoneApart: 1 };
  assert.deepEqual(report, {
    dryRun: false,
    at: '1970-01-01T00:00:00.010Z',
    restored: 3,
    unchanged: 2,
    unknown: ['forgotten'],
    unknowns: 1,
    ...undo,
  });
});

test('a key with an incomplete history is reported as unknown, not restored', async () => {
  const { engine, written } = engineWith({
    often: [
      [1, 'a'],
      [11, 'b'],
      [12, 'c'],
      [13, 'd'],
      [14, 'now'],
    ],
  });
  const { unknown } = await restoreBucket(engine, { bucket: 'b', prefix: '', at: 10, dryRun: false });
  assert.deepEqual([unknown, written], [['often'], {}]);
});

test('a dry run gives the same report and writes nothing', async () => {
  const { engine, written } = engineWith(LIVES);
  assert.equal((await restoreBucket(engine, { bucket: 'b', prefix: '', at: 10, dryRun: true })).restored, 3);
  assert.deepEqual(written, {});
});

test('selected keys are restored, and one undo reverts them all', async () => {
  const { engine, written } = engineWith(LIVES);
  const only = ['changed', 'deleted', 'created', 'untouched', 'forgotten'];
  const looked = await previewRestore(engine, 'b', 10, only);
  assert.deepEqual(
    [looked.changes.map(({ becomes }) => becomes), looked.unchanged, looked.unknown, written],
    [['earlier', 'back', 'deleted'], 1, ['forgotten'], {}],
  );
  await looked.run();
  assert.deepEqual(written, { changed: 'then', deleted: 'then', created: null });
  assert.equal((await looked.undo()).kept, 0);
  assert.deepEqual(written, { changed: 'now', deleted: null, created: 'new' });
});

test('an undo skips records that were changed since', async () => {
  const { engine, written } = engineWith({
    changed: [
      [1, 'then'],
      [20, 'now'],
    ],
    other: [
      [1, 'then'],
      [20, 'now'],
    ],
  });
  const restore = await previewRestore(engine, 'b', 10);
  await restore.run();
  await engine.execute({
    kind: 'put',
    bucket: 'b',
    key: 'other',
    value: Buffer.from('newer'),
    contentType: 'text/plain',
    context: 'seen 3',
  });
  assert.equal((await restore.undo()).kept, 1);
  assert.deepEqual(written, { changed: 'now', other: 'newer' });
});

test('a restore interrupted by a full disk can be undone', async () => {
  const keys = Array.from({ length: 40 }, (_, at) => `k${at}`);
  const team: Team = { room: 20 };
  const { engine, written } = engineWith(
    Object.fromEntries(
      keys.map((key) => [
        key,
        [
          [1, 'then'],
          [20, 'now'],
        ] as const,
      ]),
    ),
    team,
  );
  const restore = await previewRestore(engine, 'b', 10, keys);
  const { restored, error } = await restore.run();
  assert.deepEqual([restored, error?.code, Object.keys(written).length], [20, 'STORE_READ_ONLY', 20]);
  team.room = 5;
  assert.equal((await restore.undo()).failures[0]?.code, 'STORE_READ_ONLY');
  delete team.room;
  const { kept, failed } = await restore.undo();
  assert.deepEqual([kept, failed], [0, 0], "the first attempt's writes must not count as later changes");
  assert.ok(Object.values(written).every((text) => text === 'now'));
});

test('an isolated device restores and undoes locally', async () => {
  const { engine, written } = engineWith(LIVES, { isAlone: true });
  await assert.rejects(
    restoreBucket(engine, { bucket: 'b', prefix: '', at: 10, dryRun: false }),
    { code: 'QUORUM_UNREACHABLE' },
    'the offline fallback must be opt-in',
  );
  assert.deepEqual(written, {});
  const restore = await previewRestore(engine, 'b', 10);
  const { unknown, away } = await restore.run();
  assert.deepEqual(
    [written, unknown, away],
    [{ changed: 'then', deleted: 'then', created: null }, ['forgotten'], ['ben', 'cleo']],
  );
  assert.equal((await restore.undo()).kept, 0);
  assert.deepEqual(written, { changed: 'now', deleted: null, created: 'new' });
});

test('versions that only others may have are not guessed', async () => {
  const { engine, written } = engineWith(
    {
      changed: [
        [1, 'then'],
        [20, 'now'],
      ],
      created: [[20, 'new']],
    },
    { isAlone: true, unbroken: 0 },
  );
  const { changes, run } = await previewRestore(engine, 'b', 10);
  const { unknown } = await run();
  assert.deepEqual([changes.map(({ key }) => key), unknown, written], [['created'], ['changed'], { created: null }]);
});

test('a restore names offline devices that may have the earlier state', async () => {
  const { engine } = engineWith({ k: [[20, 'new']] }, { lwwAt: 1, silent: ['cleo'] });
  const { unknown, away } = await restoreBucket(engine, { bucket: 'b', prefix: '', at: 10, dryRun: true });
  assert.deepEqual([unknown, away], [['k'], ['cleo']]);
});

test('a write without context counts as the first within the retention period', async () => {
  for (const [days, becomes] of [
    [29, { k: null }],
    [31, {}],
  ] as const) {
    const { engine, written } = engineWith({ k: [[20, 'new']] }, { lwwAt: days * 24 * 3_600_000 });
    await restoreBucket(engine, { bucket: 'b', prefix: '', at: 10, dryRun: false });
    assert.deepEqual(written, becomes, `wrong result after ${days} days`);
  }
});

test('a restore reports how to undo it despite fast clocks', async () => {
  const ahead = Date.now() + 180_000;
  const { engine } = engineWith({
    changed: [
      [1, 'then'],
      [20, 'now'],
    ],
    later: [
      [1, 'same'],
      [30, 'other'],
      [31, 'same'],
    ],
    misdated: [
      [1, 'then'],
      [ahead, 'new'],
    ],
    gone: [
      [1, 'then'],
      [ahead, null],
    ],
  });
  const restoring = { bucket: 'b', prefix: '', at: 10 };
  assert.equal((await restoreBucket(engine, { ...restoring, dryRun: true })).undoAt, undefined);
  const { restored, undoAt, undoApart, undoneApart } = await restoreBucket(engine, { ...restoring, dryRun: false });
  assert.deepEqual([restored, undoAt, undoneApart], [3, '1970-01-01T00:00:00.031Z', 2]);
  assert.deepEqual(undoApart, [
    { key: 'misdated', version: 'a:2' },
    { key: 'gone', version: null },
  ]);
});
