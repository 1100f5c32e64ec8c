import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import type { Outcome } from '../../../../../p2p/index.ts';
import { previewRestore, restoreBucket } from './restoring.ts';
import { expect } from '../../../../../main/base/engine/outcomes.ts';
import { EngineTeam, replaceKey } from '../../../../members/engine-team.ts';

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
  /** This device cannot tell until when a version was current. */
  readonly hasGaps?: boolean;
  /** Makes the bucket last-writer-wins; the value is the engine's date in milliseconds. */
  readonly lwwAt?: number;
  /** Devices that are offline while a majority is online. */
  readonly silent?: readonly string[];
  /** The number of writes that succeed before the disk is full. */
  room?: number;
}

/** `written` collects the last successful write to each key. */
async function engineWith(
  lives: Readonly<Record<string, Life>>,
  options: Team = {},
): Promise<{ readonly engine: Engine; readonly written: Record<string, string | null> }> {
  const { isAlone = false, hasGaps = false, lwwAt, silent = isAlone ? ['ben', 'cleo'] : [] } = options;
  const team = new EngineTeam();
  team.wallMs = 0;
  await team.start('ada', ...(silent.length > 0 ? ['ben', 'cleo'] : []));
  const { engine } = team.device();
  const settings = { historyVersions: VERSIONS_MAX, resolution: lwwAt === undefined ? 'siblings' : 'lww' } as const;
  await engine.execute({ kind: 'set-bucket', bucket: 'b', settings });
  for (const [key, life] of Object.entries(lives))
    for (const [writtenAt, text] of life) {
      team.wallMs = writtenAt;
      await replaceKey(engine, { bucket: 'b', key }, [text ?? undefined], 'text/plain');
    }
  team.wallMs = WRITTEN_AT;
  await team.only(...team.online.filter((name) => !silent.includes(name)));
  const written: Record<string, string | null> = {};
  const execute: Engine['execute'] = async (command) => {
    if (command.kind !== 'put')
      return engine.execute(command).then((outcome) => (hasGaps ? withGaps(outcome) : outcome));
    if (options.room === 0) return { kind: 'read-only', message: 'The disk is full.' };
    if (options.room !== undefined) options.room -= 1;
    const read = expect(await engine.execute({ kind: 'get', bucket: 'b', key: command.key, r: 'one' }), 'read');
    const outcome = await engine.execute(command);
    if (outcome.kind !== 'written') return outcome;
    assert.equal(command.context, read.context);
    written[command.key] = command.value === undefined ? null : Buffer.from(command.value).toString();
    return outcome;
  };
  return { engine: { ...engine, execute, earliestMs: () => lwwAt ?? engine.earliestMs() }, written };
}

function withGaps(outcome: Outcome): Outcome {
  if (outcome.kind !== 'history') return outcome;
  return { ...outcome, unbroken: 0, versions: outcome.versions.map(({ until: _, ...version }) => version) };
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
  // The history retains the first version and the last three, but not `a`.
  forgotten: [
    [0, 'first'],
    [1, 'a'],
    [20, 'b'],
    [21, 'c'],
    [22, 'd'],
    [23, 'e'],
  ],
};

test('a bucket is restored to an earlier time, including deleted keys', async () => {
  const { engine, written } = await engineWith(LIVES);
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
  const { engine, written } = await engineWith({
    often: [
      [0, 'first'],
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
  const { engine, written } = await engineWith(LIVES);
  assert.equal((await restoreBucket(engine, { bucket: 'b', prefix: '', at: 10, dryRun: true })).restored, 3);
  assert.deepEqual(written, {});
});

test('selected keys are restored, and one undo reverts them all', async () => {
  const { engine, written } = await engineWith(LIVES);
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
  const { engine, written } = await engineWith({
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
  await replaceKey(engine, { bucket: 'b', key: 'other' }, ['newer'], 'text/plain');
  assert.equal((await restore.undo()).kept, 1);
  assert.deepEqual(written, { changed: 'now', other: 'newer' });
});

// @tier ci, portable
test('a restore interrupted by a full disk can be undone', async () => {
  const keys = Array.from({ length: 40 }, (_, at) => `k${at}`);
  const team: Team = { room: 20 };
  const { engine, written } = await engineWith(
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
  const { engine, written } = await engineWith(LIVES, { isAlone: true });
  await assert.rejects(
    restoreBucket(engine, { bucket: 'b', prefix: '', at: 10, dryRun: false }),
    { code: 'QUORUM_UNREACHABLE' },
    'the offline fallback must be opt-in',
  );
  assert.deepEqual(written, {});
  const restore = await previewRestore(engine, 'b', 10);
  const { unknown, away } = await restore.run();
  assert.deepEqual(
    [written, unknown, away?.toSorted()],
    [{ changed: 'then', deleted: 'then', created: null }, ['forgotten'], ['ben', 'cleo']],
  );
  assert.equal((await restore.undo()).kept, 0);
  assert.deepEqual(written, { changed: 'now', deleted: null, created: 'new' });
});

test('versions that only others may have are not guessed', async () => {
  const { engine, written } = await engineWith(
    {
      changed: [
        [1, 'then'],
        [20, 'now'],
      ],
      created: [[20, 'new']],
    },
    { isAlone: true, hasGaps: true },
  );
  const { changes, run } = await previewRestore(engine, 'b', 10);
  const { unknown } = await run();
  assert.deepEqual([changes.map(({ key }) => key), unknown, written], [['created'], ['changed'], { created: null }]);
});

test('a restore names offline devices that may have the earlier state', async () => {
  const { engine } = await engineWith({ k: [[20, 'new']] }, { lwwAt: 1, silent: ['cleo'] });
  const { unknown, away } = await restoreBucket(engine, { bucket: 'b', prefix: '', at: 10, dryRun: true });
  assert.deepEqual([unknown, away], [['k'], ['cleo']]);
});

test('a write without context counts as the first within the retention period', async () => {
  for (const [days, becomes] of [
    [29, { k: null }],
    [31, {}],
  ] as const) {
    const { engine, written } = await engineWith({ k: [[20, 'new']] }, { lwwAt: days * 24 * 3_600_000 });
    await restoreBucket(engine, { bucket: 'b', prefix: '', at: 10, dryRun: false });
    assert.deepEqual(written, becomes, `wrong result after ${days} days`);
  }
});

test('a restore reports how to undo it despite fast clocks', async () => {
  const ahead = Date.now() + 180_000;
  const { engine } = await engineWith({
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
  const { siblings } = expect(await engine.execute({ kind: 'get', bucket: 'b', key: 'misdated' }), 'read');
  const restoring = { bucket: 'b', prefix: '', at: 10 };
  assert.equal((await restoreBucket(engine, { ...restoring, dryRun: true })).undoAt, undefined);
  const { restored, undoAt, undoApart, undoneApart } = await restoreBucket(engine, { ...restoring, dryRun: false });
  assert.deepEqual([restored, undoAt, undoneApart], [3, '1970-01-01T00:00:00.031Z', 2]);
  assert.deepEqual(undoApart, [
    { key: 'gone', version: null },
    { key: 'misdated', version: siblings[0]!.dot },
  ]);
});
