import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { MemberLink } from '../../../../main/desktop/member-link.ts';
import { MemberWatch } from '../../../../main/desktop/member-watch.ts';
import { openElsewhereText, pausedText } from '../../../../main/desktop/mirror-notifications.ts';
import {
  LINES_MAX,
  MissedNotifications,
  OPEN_ELSEWHERE_MS,
  type RenderText,
} from '../../../../main/desktop/missed-notifications.ts';
import { reminderId } from '../../../../main/desktop/notification-subjects.ts';
import { FACTS_UNKNOWN, trayModel, withMissed } from '../../../../main/desktop/tray-model.ts';
import { keyId } from '../../../../main/shared/same-key.ts';

const FILE = { bucket: 'Plans', key: 'Budget.ods' };
const render: RenderText = (showsNames) => pausedText('Plans', showsNames, []);

function temporaryFile(context: TestContext): string {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-missed-'));
  context.after(() => rmSync(dir, { recursive: true }));
  return join(dir, 'missed.json');
}

function open(file: string, onError: (error: unknown) => void = assert.ifError): MissedNotifications {
  return new MissedNotifications({ file, onChange: () => undefined, onError });
}

function labelsOf(missed: MissedNotifications, showsNames = true): readonly string[] {
  return missed.lines(showsNames).map(({ label }) => label);
}

test('counts add up and survive a restart until they are clicked, and the file holds no names', (context) => {
  const file = temporaryFile(context);
  const missed = open(file);
  missed.add('first', { kind: 'mirrors', id: 'Plans' }, render);
  missed.add('first', { kind: 'reminders', count: 1, ids: ['Plans'] }, render);
  missed.add('first', { kind: 'reminders', count: 5, ids: ['a', 'b', 'c'] }, render);
  assert.deepEqual(labelsOf(missed), ['6 reminders', 'Syncing of “Plans” is paused']);
  assert.deepEqual(labelsOf(missed, false), ['6 reminders', 'A mirror is paused']);
  assert.equal(readFileSync(file, 'utf8'), '{"version":1,"counts":[{"team":"first","kind":"reminders","count":6}]}\n');
  const next = open(file);
  assert.deepEqual(
    next.lines(true).map(({ id }) => next.take(id)),
    ['#/due'],
  );
  assert.deepEqual(labelsOf(open(file)), []);
});

test('a damaged or unwritable file does not stop the lines', (context) => {
  const file = temporaryFile(context);
  writeFileSync(file, '{"version":1,"cou');
  assert.deepEqual(labelsOf(open(file)), []);
  const onError = context.mock.fn();
  const missed = open(join(file, 'below-a-file'), onError);
  missed.add('first', { kind: 'reminders', count: 1, ids: [] }, render);
  assert.deepEqual([labelsOf(missed), onError.mock.callCount()], [['1 reminder'], 1]);
});

test('the menu is bounded, and files do not displace a reminder', (context) => {
  const missed = open(temporaryFile(context));
  missed.add('first', { kind: 'reminders', count: 1, ids: [] }, render);
  for (let at = 0; at < 300; at += 1) missed.add('first', { kind: 'mirrors', id: String(at) }, render);
  assert.deepEqual([labelsOf(missed).length, labelsOf(missed)[0]], [LINES_MAX, '1 reminder']);
  missed.retainTeams(['0123abcd']);
  assert.deepEqual(labelsOf(missed), []);
});

test('only a current and complete answer lowers a count', async (context) => {
  const missed = open(temporaryFile(context));
  const prune = (ids: readonly string[] | null): Promise<void> => missed.prune('first', 'reminders', async () => ids);
  missed.add('first', { kind: 'reminders', count: 2, ids: ['a', 'a'] }, render);
  const outdated = prune([]);
  missed.add('first', { kind: 'reminders', count: 3, ids: ['b'] }, render);
  await Promise.all([outdated, prune(null), missed.prune('0123abcd', 'reminders', () => assert.fail())]);
  assert.deepEqual(labelsOf(missed), ['5 reminders']);
  await prune(['a', 'other']);
  assert.deepEqual(labelsOf(missed), ['2 reminders']);
  await prune([]);
  assert.deepEqual(labelsOf(missed), []);
});

test('the line about a file that a teammate has open expires', (context) => {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  const missed = open(temporaryFile(context));
  missed.add('first', { kind: 'openElsewhere', id: keyId(FILE) }, (shows) => openElsewhereText(FILE, ['Ada'], shows));
  context.mock.timers.tick(OPEN_ELSEWHERE_MS - 1);
  assert.deepEqual(labelsOf(missed), ['Ada has Budget.ods open']);
  context.mock.timers.tick(1);
  assert.deepEqual(labelsOf(missed), []);
});

test('each kind waits until the member reports that it no longer applies', async (context) => {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  const missed = open(temporaryFile(context));
  const due = { field: 'service', date: '2027-04-03' };
  missed.add('first', { kind: 'reminders', count: 1, ids: [reminderId(due)] }, render);
  missed.add('first', { kind: 'comments', count: 1, ids: ['c1'] }, render);
  missed.add('first', { kind: 'conflicts', count: 1, ids: [keyId(FILE)] }, render);
  missed.add('first', { kind: 'unstored', id: keyId(FILE) }, render);
  missed.add('first', { kind: 'mirrors', id: 'Plans' }, render);
  const ignore = (): void => undefined;
  const watch = new MemberWatch({
    onFacts: ignore,
    onConflicts: ignore,
    onUnstored: ignore,
    onMirrorPaused: ignore,
    onOpenElsewhere: ignore,
    onComments: ignore,
    onReminders: ignore,
    canNotify: () => false,
    onSubjects: (kind, readIds) => void missed.prune('first', kind, readIds),
  });
  const status = {
    memberId: 'a',
    team: { name: 'Orchard' },
    counts: { members: 1, alive: 1 },
    hints: {},
    disk: { readOnly: null },
    safety: { verdict: 'safe', isSafe: true, words: '', detail: '', underWay: 0 },
  };
  let answers: Readonly<Record<string, unknown>> = {};
  let receive: (data: unknown) => void = ignore;
  const send = (frame: unknown): void => {
    const { id, call } = frame as { id: number; call: string };
    queueMicrotask(() => receive({ id, result: call === 'status' ? status : answers[call] }));
  };
  watch.attach(
    new MemberLink({ onMessage: (handler) => (receive = handler), onClose: ignore, send, close: ignore }, ignore),
  );
  const linesAfter = async (next: typeof answers): Promise<number> => {
    answers = next;
    watch.onEvent({ type: 'team' });
    context.mock.timers.tick(1_000);
    await new Promise((resolve) => setImmediate(resolve));
    return labelsOf(missed).length;
  };
  const settled = {
    due: { items: [{ ...due, date: '2027-01-01' }], total: 1, complete: true, partial: [] },
    inbox: { items: [], notices: [], unread: 0, complete: true },
    conflicts: { conflicts: [] },
    edits: { copies: [{ ...FILE, state: 'stored' }] },
    mirrors: { mirrors: [{ bucket: 'Plans', state: 'synced', files: 30 }] },
  };
  const question = { reason: 'many-deleted', files: 21 };
  const applying = {
    due: { ...settled.due, items: [due] },
    inbox: { ...settled.inbox, notices: [{ id: 'c1' }], unread: 1 },
    conflicts: { conflicts: [FILE] },
    edits: { copies: [{ ...FILE, state: 'failed' }] },
    mirrors: { mirrors: [{ bucket: 'Plans', state: 'paused', files: 30, question }] },
  };
  const partial = {
    due: { ...settled.due, partial: ['Plans'] },
    inbox: { ...settled.inbox, partial: true },
    conflicts: { conflicts: [], partial: [3] },
  };
  assert.deepEqual([await linesAfter(applying), await linesAfter(partial), await linesAfter(settled)], [5, 5, 0]);
  watch.close();
});

test('the icon asks for attention while a line waits, unless it shows a problem', () => {
  const lines = [{ id: 'a', team: 'first', label: '1 reminder' }];
  const { state, items } = withMissed(trayModel(FACTS_UNKNOWN, false), lines);
  assert.deepEqual([state, items[0]], ['conflicts', { kind: 'action', action: 'missed', ...lines[0] }]);
  assert.equal(withMissed(trayModel({ ...FACTS_UNKNOWN, problem: 'disk' }, false), lines).state, 'problem');
});
