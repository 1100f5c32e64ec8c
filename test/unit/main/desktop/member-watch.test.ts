import assert from 'node:assert/strict';
import { test } from 'node:test';
import { GATHER_MS, notificationText } from '../../../../main/desktop/conflict-notifications.ts';
import { MemberLink } from '../../../../main/desktop/member-link.ts';
import { MemberWatch, type MemberWatchParts } from '../../../../main/desktop/member-watch.ts';
import { openElsewhereText, pausedText } from '../../../../main/desktop/mirror-notifications.ts';
import {
  beginQuit,
  forConversion,
  QUIT_DEADLINE_MS,
  quitAction,
  SILENT_MS,
} from '../../../../main/desktop/quit-plan.ts';
import { trayStateText } from '../../../../main/desktop/tray-model.ts';
import { closingOf, closingWhileConverting } from '../../../../main/server/status/closing.ts';

const version = (dot: string, value: string): object => ({
  dot,
  deleted: false,
  value,
  encoding: 'utf8',
  contentType: 'application/json',
  writtenBy: dot,
  writtenAt: '2026-01-01T00:00:00.000Z',
});
const base = version('a:1', '{"room":1,"lamp":1}');
const apart = (...values: readonly string[]): object => ({
  base,
  siblings: values.map((value, at) => version(`${'bc'[at]}:1`, value)),
});

/** Responses by call and key or bucket. A missing entry makes the call fail. */
const ANSWERS: Readonly<Record<string, unknown>> = {
  'getBucket stock': { merging: 'auto' },
  'getBucket ledger': { merging: 'people' },
  'schema stock': { columns: [{ field: 'name', label: 'Name', kind: 'text', role: 'title' }] },
  'get merges': apart('{"room":2,"lamp":1}', '{"room":1,"lamp":2}'),
  'get question': apart('{"room":2,"name":"Lamp"}', '{"room":3,"name":"Lamp"}'),
  'get moved': { siblings: [base, { ...base, value: null, deleted: true }], movedTo: { bucket: 'stock', key: 'new' } },
  'get merged': { siblings: [base] },
};

function watching(
  onNews: (keys: readonly string[]) => void,
  answers = ANSWERS,
  parts: Partial<MemberWatchParts> = {},
): MemberWatch {
  const watch = new MemberWatch({
    onUnstored: () => undefined,
    onFacts: () => undefined,
    canNotify: () => false,
    onComments: () => undefined,
    onReminders: () => undefined,
    onConflicts: (keys) => onNews(notificationText(keys, true).body.split('\n')),
    onMirrorPaused: () => undefined,
    onOpenElsewhere: () => undefined,
    onSubjects: () => undefined,
    ...parts,
  });
  let receive: (data: unknown) => void = () => undefined;
  const send = (frame: unknown): void => {
    const { id, call, params } = frame as { id: number; call: string; params: { bucket?: string; key?: string } };
    const result = answers[`${call} ${params.key ?? params.bucket ?? ''}`];
    queueMicrotask(() => receive(result === undefined ? { id, error: { message: 'no' } } : { id, result }));
  };
  watch.attach(
    new MemberLink(
      { onMessage: (handler) => (receive = handler), onClose: () => undefined, send, close: () => undefined },
      () => undefined,
    ),
  );
  return watch;
}

test('a pause that needs an answer notifies once, and an unplugged drive never', async () => {
  const answers: Record<string, unknown> = {};
  const titles: string[] = [];
  const watch = watching(() => undefined, answers, {
    canNotify: () => true,
    onMirrorPaused: (bucket, folders) => titles.push(pausedText(bucket, true, folders).title),
  });
  for (const [state, question, isNew] of [
    ['paused', { reason: 'folder-missing', files: 30 }, false],
    ['paused', { reason: 'many-deleted', files: 21 }, true],
    ['syncing', undefined, false],
    ['paused', { reason: 'many-deleted', files: 22 }, false],
    ['synced', undefined, false],
    ['paused', { reason: 'folder-missing', files: 0 }, true],
  ] as const) {
    answers['mirrors '] = { mirrors: [{ bucket: 'Plans', state, files: 30, question }] };
    watch.onEvent({ type: 'mirrors' });
    await new Promise((resolve) => setImmediate(resolve));
    assert.deepEqual(titles.splice(0), isNew ? ['Syncing of “Plans” is paused'] : []);
  }
  watch.close();
});

test('a notification says who has a file open, unless names are hidden', () => {
  const titles: string[] = [];
  const watch = watching(() => undefined, ANSWERS, {
    onOpenElsewhere: (file, names) =>
      titles.push(...[true, false].map((show) => openElsewhereText(file, names, show).title)),
  });
  watch.onEvent({ type: 'openElsewhere', file: { bucket: 'Plans', key: '2027/Budget.ods' }, names: ['Ada'] });
  watch.close();
  assert.deepEqual(titles, ['Ada has Budget.ods open', 'A teammate has this file open']);
});

test('conflicts that auto-merge will resolve are not reported, and the others have their titles', async (context) => {
  context.mock.timers.enable({ apis: ['setTimeout', 'setInterval'] });
  let nowMs = 0;
  context.mock.method(performance, 'now', () => nowMs);
  const told = new Promise((resolve) => {
    const watch = watching(resolve);
    for (const key of ['merges', 'question', 'merged', 'moved'])
      watch.onEvent({ type: 'conflict', bucket: 'stock', key, context: '' });
    watch.onEvent({ type: 'conflict', bucket: 'ledger', key: 'merges', context: '' });
    watch.onEvent({ type: 'conflict', bucket: 'stock', key: 'unread', context: '' });
  });
  await new Promise((resolve) => setImmediate(resolve));
  nowMs = GATHER_MS;
  context.mock.timers.tick(GATHER_MS);
  assert.deepEqual(await told, ['stock / Lamp', 'ledger / merges', 'stock / unread']);
});

test('the tray and quitting report a conversion, during which other calls are refused', async (context) => {
  context.mock.timers.enable({ apis: ['setTimeout', 'setInterval'] });
  const converting = { to: 'encrypted', percent: 40 } as const;
  const closingWith = (hereOnly: number) =>
    closingWhileConverting(
      closingOf({
        readOnly: null,
        isMember: true,
        members: 2,
        joining: [],
        hints: [],
        unstored: [],
        writes: { underWay: 0, unconfirmed: hereOnly, hereOnly, isWhole: true, inherited: 0 },
      }),
      converting,
    );
  assert.equal(closingWith(2).words, '2 not synced');
  const status = {
    memberId: 'a',
    team: { name: 'Orchard' },
    counts: { members: 2, alive: 1 },
    hints: {},
    disk: { readOnly: null },
    converting,
    safety: closingWith(0),
  };
  const watch = watching(() => undefined, { 'status ': status });
  const waiting = await watch.waiting();
  context.mock.timers.tick(1_000);
  await new Promise((resolve) => setImmediate(resolve));
  assert.equal(trayStateText(watch.facts), 'Updating encryption');
  const run = forConversion(beginQuit(0, true), SILENT_MS, waiting);
  assert.partialDeepStrictEqual(quitAction(run, waiting, QUIT_DEADLINE_MS), { words: trayStateText(watch.facts) });
  assert.deepEqual(forConversion(run, QUIT_DEADLINE_MS, waiting), run);
  assert.deepEqual(quitAction(beginQuit(0, false), waiting, 0), { kind: 'quit' });
});

test('the tray refreshes after events and while syncing, and rarely at rest', async (context) => {
  context.mock.timers.enable({ apis: ['setTimeout', 'setInterval'] });
  const statusWith = (isSafe: boolean): object => ({
    memberId: 'a',
    team: { name: 'Orchard' },
    counts: { members: 2, alive: 2 },
    hints: {},
    disk: { readOnly: null },
    safety: { verdict: isSafe ? 'safe' : 'waiting', isSafe, words: 'Syncing', detail: '', underWay: 0 },
  });
  const answers: Record<string, unknown> = { 'conflicts ': { conflicts: [] } };
  const onFacts = context.mock.fn();
  const watch = watching(() => undefined, answers, { onFacts });
  const refreshesInAMinute = async (): Promise<number> => {
    onFacts.mock.resetCalls();
    for (let second = 0; second < 60; second += 1) {
      context.mock.timers.tick(1_000);
      await new Promise((resolve) => setImmediate(resolve));
    }
    return onFacts.mock.callCount();
  };
  await refreshesInAMinute();
  answers['status '] = statusWith(true);
  assert.equal(await refreshesInAMinute(), 1, 'a failed call is retried');
  assert.equal(await refreshesInAMinute(), 0);
  answers['status '] = statusWith(false);
  watch.onEvent({ type: 'put', bucket: 'stock', key: 'lamp', context: '' });
  await refreshesInAMinute();
  assert.equal(watch.facts.notSafe, 'Syncing');
  answers['status '] = statusWith(true);
  assert.equal(await refreshesInAMinute(), 1);
  assert.equal(watch.facts.notSafe, null);
  answers['conflicts '] = { conflicts: [{}] };
  for (let minute = 0; minute < 5; minute += 1) await refreshesInAMinute();
  assert.equal(watch.facts.conflicts, 1, 'a conflict on other devices causes no event');
});
