/** Tests restoring a folder to a time. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Job, Params } from '../../../../../main/contract/index.ts';
import { sibling } from '../conflicts/support.ts';
import { dateLocale } from '../../../../../renderer/ui/format/date-format.ts';
import { describeChange } from '../../../../../renderer/workspace/history/describe-change.ts';
import { findBulkEdits, timeBefore } from '../../../../../renderer/workspace/history/bulk-edits.ts';
import { timestampFormats, formatTimestamp } from '../../../../../renderer/client/timestamps.ts';

const READ = { context: 'c', replies: [], needed: 1, acks: 1 } as const;
const { FolderRestore } = await import('../../../../../renderer/workspace/history/restore.svelte.ts');
const { CallError } = await import('../../../../../renderer/client/client.ts');

const NOW = new Date(2026, 11, 21, 9, 30).getTime();
const KEYS = Array.from({ length: 120 }, (_, at) => `k${String(at).padStart(3, '0')}`);

const [WHOLE_DAY, HALF_DAYS] = ['de-DE', 'en-US'].map((language) => timestampFormats(dateLocale(language)));
const TIMES = [
  new Date(2026, 11, 21, 8, 5),
  new Date(2026, 11, 20, 16, 40),
  new Date(2026, 11, 17, 9, 0),
  new Date(2026, 2, 3, 14, 2),
  new Date(2025, 11, 20, 0, 0),
];

test('a version is labelled with its day and time', () => {
  const said = (formats = WHOLE_DAY): string[] =>
    TIMES.map((at) => formatTimestamp(at.toISOString(), NOW, formats).replaceAll('\u202f', ' '));
  assert.deepEqual(said(), [
    'Today, 08:05',
    'Yesterday, 16:40',
    'Thursday, 09:00',
    '3 March, 14:02',
    '20 December 2025, 00:00',
  ]);
  assert.deepEqual(said(HALF_DAYS), [
    'Today, 8:05 AM',
    'Yesterday, 4:40 PM',
    'Thursday, 9:00 AM',
    'March 3, 2:02 PM',
    'December 20, 2025, 12:00 AM',
  ]);
  assert.equal(formatTimestamp('?', NOW), 'Unknown time');
});

test('the time field starts an hour ago, and is read in local time', async (context) => {
  context.mock.timers.enable({ apis: ['Date'], now: NOW + 5_000 });
  const calls = api();
  const back = new FolderRestore(calls, follow, 'b', null);
  assert.equal(back.time, '2026-12-21T08:30');
  back.time = '2026-07-02T16:40:07';
  await back.preview();
  assert.equal(calls.asked[0]?.at, new Date(2026, 6, 2, 16, 40, 7).toISOString());
});

test('incomplete and future times are refused with a reason', async () => {
  const calls = api();
  const back = new FolderRestore(calls, follow, 'b', null);
  for (const [time, reason] of [
    ['', 'Enter a valid date and time.'],
    ['2999-01-01T00:00', 'Enter a time in the past.'],
  ] as const) {
    back.time = time;
    await back.preview();
    assert.deepEqual([back.phase, back.timeError, calls.asked], ['choose', reason, []]);
  }
});

/** Records written one second apart. */
const work = (by: string, count: number, hour: number, first = 0, minute = 0) =>
  Array.from({ length: count }, (_, at) => ({
    key: `${by} ${first + at}`,
    writtenBy: by,
    writtenAt: new Date(2026, 11, 20, hour, minute, first + at, 7).toISOString(),
  }));
const clock = (hour: number, second = 0, minute = 0): number =>
  new Date(2026, 11, 20, hour, minute, second, 7).getTime();

test('a bulk edit is suggested as a restore point', () => {
  assert.deepEqual(
    findBulkEdits([...work('ann', 6, 9), ...work('ben', 30, 17), ...work('ann', 2, 17), ...work('ann', 7, 14)]),
    [
      { by: 'ben', count: 30, firstMs: clock(17), lastMs: clock(17, 29) },
      { by: 'ann', count: 7, firstMs: clock(14), lastMs: clock(14, 6) },
      { by: 'ann', count: 6, firstMs: clock(9), lastMs: clock(9, 5) },
    ],
  );
});

test('two passes over the same records are two bulk edits', () => {
  const [first, second] = [work('ann', 30, 14), work('ann', 20, 14, 5, 4)];
  assert.deepEqual(
    findBulkEdits([...first, ...second]).map(({ count, firstMs }) => [count, firstMs]),
    [
      [20, clock(14, 5, 4)],
      [30, clock(14)],
    ],
  );
  const oneByOne = work('ann', 30, 14).flatMap((write) => [write, write, write]);
  assert.deepEqual(
    findBulkEdits(oneByOne).map(({ count }) => count),
    [30],
    'edits of three cells per record must form one bulk edit',
  );
});

test('with an incomplete history the restore point precedes the whole edit', () => {
  const [anns = assert.fail()] = findBulkEdits(work('ann', 20, 14, 10));
  assert.equal(
    timeBefore(anns, work('ann', 20, 14, 10)),
    clock(14, 10) - 600_000,
    'the restore point must precede the whole edit',
  );
  assert.equal(
    timeBefore(anns, [...work('ann', 20, 14, 10), ...work('eva', 3, 14)]),
    clock(14, 2),
    'earlier writes of other users must be preserved',
  );
});

test('histories reveal the exact start of a hidden bulk edit', async () => {
  // Ann has changed all thirty, Ben repaired ten of them, and Ann changed the others again.
  const now = [...work('ann', 20, 14, 0, 5), ...work('ben', 10, 15)].map((write, at) => ({
    ...write,
    key: KEYS[at] ?? '',
    siblings: 1,
    contentType: 'text/plain',
    size: 1,
  }));
  const asked: string[] = [];
  const history = ({ key }: Params<'history'>) => {
    asked.push(key);
    return Promise.resolve({
      ...READ,
      versions: [
        { ...sibling('a:1', '1'), writtenBy: 'ann', writtenAt: new Date(clock(14, KEYS.indexOf(key))).toISOString() },
      ],
    });
  };
  const calls = { ...api(), keys: () => Promise.resolve({ keys: now }), history };
  const back = new FolderRestore(calls, follow, 'b', null);
  await back.suggest();
  assert.deepEqual(asked, KEYS.slice(0, 30));
  assert.deepEqual(
    back.bulkEdits.map(({ by, count, beforeMs }) => [by, count, beforeMs]),
    [
      ['ben', 10, clock(15) - 1],
      ['ann', 20, clock(14, 0, 5) - 1],
      ['ann', 30, clock(14) - 1],
    ],
  );
  const { beforeMs } = back.bulkEdits.at(-1) ?? assert.fail();
  await back.preview(beforeMs);
  assert.deepEqual([back.at, calls.asked[0]?.at], [beforeMs, new Date(beforeMs).toISOString()]);
  back.time = '2026-03-02T16:40';
  assert.equal(back.at, beforeMs, 'typing another time must not change the current preview');
});

test('a preview ignores responses for the previous time', async () => {
  const version = (value: string) => sibling('a:1', value, { contentType: 'application/json' });
  const slow = Promise.withResolvers<undefined>();
  const answers = [slow.promise.then(() => version('{"n":1}')), Promise.resolve(version('{"n":2}'))];
  const history = async () => ({ ...READ, versions: [(await answers.shift()) ?? assert.fail()] });
  const back = new FolderRestore(
    { ...api(), history, get: () => Promise.resolve({ ...READ, siblings: [version('{"n":3}')] }) },
    follow,
    'b',
    ['k000'],
  );
  await back.preview(1);
  const first = back.describe(back.found);
  await back.preview(2);
  slow.resolve(undefined);
  await first;
  await back.describe(back.found);
  assert.deepEqual(
    [...back.descriptions].map(([key, describe]) => [key, describe()]),
    [['k000', 'n: 3 → 2']],
  );
});

test('a preview says what becomes of each record', async () => {
  const was = (value: string, contentType = 'application/json') => sibling('a:1', value, { contentType });
  const now = (value: string, contentType = 'application/json') => sibling('b:2', value, { contentType });
  assert.equal(
    describeChange(was('{"room":"A2","owner":"Ben","n":1}'), now('{"room":"Store","owner":"","n":1}')),
    'room: Store → A2 · owner: empty → Ben',
  );
  assert.equal(
    describeChange(was('one\ntwo\nthree', 'text/plain'), now('one\nfour', 'text/plain')),
    '2 lines restored, 1 line removed',
  );
  const calls = {
    ...api(),
    history: () => Promise.resolve({ ...READ, versions: [was('{"n":1}')] }),
    get: () => Promise.resolve({ ...READ, siblings: [now('{"n":2}')] }),
  };
  const back = new FolderRestore(calls, follow, 'b', ['k000']);
  await back.preview();
  await back.describe(back.found);
  assert.deepEqual(
    [...back.descriptions].map(([key, describe]) => [key, describe()]),
    [['k000', 'n: 2 → 1']],
  );
});

function jobIn(state: Job['state']): Job {
  const details = { bucket: 'b', at: '', restored: 1, unchanged: 0, unknown: [], unknowns: 0, skipped: [], skips: 0 };
  const progress = { done: 0, total: 1, relinked: 0, failures: [], failed: 0 };
  return { kind: 'restore', items: [], details, id: 'j', state, startedAt: '', canUndo: true, ...progress };
}

/** Each job ends at once, and successfully. */
function follow({ state }: Job): Promise<Job> {
  return Promise.resolve(jobIn(state === 'previewing' ? 'preview' : state === 'running' ? 'done' : 'undone'));
}

function api() {
  const asked: Params<'previewRestore'>[] = [];
  const stopped: string[] = [];
  return {
    asked,
    stopped,
    keys: () => Promise.resolve({ keys: [] }),
    history: () => Promise.resolve({ ...READ, versions: [] }),
    get: () => Promise.resolve({ ...READ, siblings: [] }),
    previewRestore: (params: Params<'previewRestore'>) => (asked.push(params), Promise.resolve(jobIn('previewing'))),
    restoreChanges: () =>
      Promise.resolve({ changes: [{ key: 'k000', becomes: 'earlier', was: 'b:2', then: 'a:1' }] as const }),
    runRestore: () => Promise.resolve(jobIn('running')),
    undoJob: () => Promise.resolve(jobIn('undoing')),
    stopJob: ({ id }: Params<'stopJob'>) => (stopped.push(id), Promise.resolve(jobIn('stopped'))),
  };
}

test('a folder restore can be previewed, run and undone', async () => {
  const calls = api();
  const back = new FolderRestore(calls, follow, 'b', null);
  back.time = '2026-03-02T16:40';
  await back.preview();
  assert.deepEqual([back.phase, back.found.length], ['review', 1]);
  await back.run();
  assert.deepEqual([back.phase, back.details?.restored], ['done', 1]);
  await back.undo();
  assert.deepEqual([back.phase, calls.stopped], ['undone', []]);
});

test('closing the dialog discards a preview, but lets a restore go on', async () => {
  const calls = api();
  const back = new FolderRestore(calls, follow, 'b', null);
  await back.preview();
  back.close();
  assert.deepEqual(calls.stopped.splice(0), ['j']);
  const running = back.run();
  back.close();
  await running;
  assert.deepEqual([back.phase, calls.stopped], ['done', []]);
});

test('a stop reaches a job that was still starting', async () => {
  const calls = api();
  const back = new FolderRestore(calls, follow, 'b', null);
  await back.preview();
  const running = back.run();
  back.stop();
  await running;
  assert.deepEqual(calls.stopped, ['j']);
});

test('a failed restore says why, and an expired preview starts again', async () => {
  const error = { code: 'STORE_READ_ONLY', message: 'The disk is full.' } as const;
  const failing = (job: Job): Promise<Job> =>
    job.state === 'running' ? Promise.resolve({ ...jobIn('failed'), error }) : follow(job);
  const calls = api();
  const back = new FolderRestore(calls, failing, 'b', null);
  await back.preview();
  await back.run();
  assert.deepEqual([back.phase, back.error], ['done', error.message]);
  await back.preview();
  calls.runRestore = () => Promise.reject(new CallError('NOT_FOUND', 'Expired.'));
  await back.run();
  assert.deepEqual([back.phase, back.error], ['choose', 'Expired.']);
});

test('the dates of imported files suggest no restore point', async () => {
  const keys = work('ann', 6, 9).map((write) => ({
    ...write,
    writtenAt: '2019-05-06T07:08:09.000Z',
    siblings: 1,
    contentType: 'text/plain',
    size: 1,
  }));
  const back = new FolderRestore({ ...api(), keys: () => Promise.resolve({ keys }) }, follow, 'b', null);
  await back.suggest();
  assert.deepEqual(back.bulkEdits, []);
});
