import assert from 'node:assert/strict';
import { test } from 'node:test';
import { closeAction } from '../../../../main/desktop/quit-plan.ts';
import { toDesktopFacts, parseReminders, parseStatus, waitingOf } from '../../../../main/desktop/member-responses.ts';
import {
  type DesktopFacts,
  FACTS_UNKNOWN,
  trayStateText,
  trayModel,
  trayState,
} from '../../../../main/desktop/tray-model.ts';
import { applyLanguage } from '../../../../main/desktop/language.ts';
import { closingOf } from '../../../../main/server/status/closing.ts';

const FINE: DesktopFacts = { ...FACTS_UNKNOWN, phase: 'running', team: 'Orchard', members: 3, alive: 3 };

test('the tray shows the most severe state', () => {
  assert.equal(trayState(FINE), 'fine');
  assert.equal(trayState({ ...FINE, alive: 1 }), 'alone');
  assert.equal(
    trayState({ ...FINE, members: 1, alive: 1 }),
    'fine',
    'a single-device team must not be shown as offline',
  );
  assert.equal(trayState({ ...FINE, alive: 1, conflicts: 2 }), 'conflicts');
  assert.equal(trayState({ ...FINE, conflicts: 2, problem: 'disk' }), 'problem');
  assert.equal(trayState({ ...FINE, phase: 'stopped' }), 'problem');
  assert.equal(trayState(FACTS_UNKNOWN), 'fine');
});

test('the menu opens, counts, pauses and quits', () => {
  const { items, tooltip } = trayModel({ ...FINE, conflicts: 1, waiting: 2 }, true);
  const labels = items.map((item) => (item.kind === 'separator' ? '-' : item.label));
  assert.deepEqual(labels, [
    'Open Ringleaf',
    '1 conflict',
    'Safe to close. Some devices will sync later',
    '-',
    'Pause notifications',
    '-',
    'Quit',
  ]);
  assert.deepEqual(
    items.map((item) => (item.kind === 'action' ? item.action : '')).filter((name) => name !== ''),
    ['open', 'conflicts', 'notifications', 'quit'],
  );
  assert.ok(items.some((item) => item.kind === 'action' && item.checked === true));
  assert.equal(tooltip, 'Ringleaf: Orchard\n1 conflict. Safe to close. Some devices will sync later');
  assert.equal(trayModel(FINE, false).items.length, 6, 'the menu must omit conflicts if there are none');
  assert.ok(trayModel({ ...FINE, team: 'x'.repeat(500) }, false).tooltip.length <= 120);
});

test("the tray's text follows the member's state", () => {
  assert.equal(trayStateText(FINE), 'Synced with 2 other devices');
  assert.equal(trayStateText({ ...FINE, alive: 2 }), 'Synced with 1 other device');
  assert.equal(trayStateText({ ...FINE, alive: 1 }), 'No other devices online');
  assert.equal(trayStateText({ ...FINE, team: null }), 'Not in a team yet');
  assert.equal(trayStateText({ ...FINE, isFetching: true }), 'Syncing team data…');
  assert.equal(trayStateText({ ...FINE, notSafe: '2 not synced' }), '2 not synced');
  assert.equal(trayStateText({ ...FINE, alive: 1, notSafe: 'Sync pending' }), 'Sync pending');
  assert.equal(trayStateText(FACTS_UNKNOWN), 'Starting…');
});

test('a window hides only in a tray, after asking once', () => {
  const facts = { hasTray: true, closeToTray: null, quitting: false, hasUploads: false };
  assert.equal(closeAction(facts), 'ask');
  assert.equal(closeAction({ ...facts, closeToTray: true }), 'hide');
  assert.equal(closeAction({ ...facts, closeToTray: false }), 'close');
  assert.equal(closeAction({ ...facts, closeToTray: true, hasTray: false }), 'close');
  assert.equal(closeAction({ ...facts, closeToTray: true, quitting: true }), 'close');
});

test('closing the window during uploads quits gracefully', () => {
  const facts = { hasTray: false, closeToTray: null, quitting: false, hasUploads: true };
  assert.equal(closeAction(facts), 'quit');
  assert.equal(closeAction({ ...facts, hasTray: true, closeToTray: false }), 'quit');
  assert.equal(closeAction({ ...facts, hasTray: true, closeToTray: true }), 'hide');
  assert.equal(closeAction({ ...facts, quitting: true }), 'close');
});

const STATUS = {
  memberId: 'me',
  team: { name: 'Orchard' },
  membership: { status: 'up' },
  counts: { members: 3, alive: 2 },
  hints: { ben: 2, cleo: 0 },
  disk: { readOnly: null },
  safety: { verdict: 'waiting', isSafe: false, words: 'Safe to close', detail: 'All is well.', underWay: 1 },
};

test('an invalid status gives no facts', () => {
  const facts = toDesktopFacts({ phase: 'running', status: parseStatus(STATUS), conflicts: 4, safeModeReason: null });
  assert.deepEqual(facts, {
    phase: 'running',
    team: 'Orchard',
    conflicts: 4,
    members: 3,
    alive: 2,
    waiting: 2,
    isFetching: false,
    notSafe: 'Safe to close',
    problem: null,
  });
  for (const bad of [
    null,
    {},
    { ...STATUS, hints: { ben: 'x' } },
    { ...STATUS, counts: { members: -1, alive: 0 } },
    'x',
  ])
    assert.equal(parseStatus(bad), null);
  const problemOf = (status: unknown, reason: string | null = null): string | null =>
    toDesktopFacts({ phase: 'running', status: parseStatus(status), conflicts: 0, safeModeReason: reason }).problem;
  assert.match(problemOf({ ...STATUS, disk: { readOnly: 'full' } }) ?? '', /can’t save changes/);
  assert.match(problemOf({ ...STATUS, quarantine: 'This data folder runs twice.' }) ?? '', /can’t save changes/);
  assert.match(problemOf({ ...STATUS, membership: { status: 'removed' } }) ?? '', /was removed/);
  assert.match(problemOf(STATUS, 'secret path') ?? '', /can’t start/);
});

test('hints count as deliverable only if their target is online', () => {
  const seen = parseStatus(STATUS);
  assert.ok(seen !== null);
  const member = (memberId: string, liveness: string): object => ({ memberId, liveness, self: false });
  assert.deepEqual(waitingOf(seen, [member('ben', 'alive')]), {
    underWay: 1,
    isSafe: false,
    isReadOnly: false,
    hints: 2,
    reachable: true,
    words: 'Safe to close',
    detail: 'All is well.',
  });
  assert.equal(waitingOf(seen, [member('ben', 'down'), member('cleo', 'alive')]).reachable, false);
  assert.equal(waitingOf(seen, 'nonsense').reachable, false);
});

test('the tray follows the system language, including the member’s phrases', (context) => {
  context.after(() => applyLanguage('en', []));
  applyLanguage('system', ['fr-FR', 'de-AT']);
  const writes = { underWay: 0, unconfirmed: 2, hereOnly: 2, isWhole: true, inherited: 0 };
  const closing = closingOf({
    readOnly: null,
    isMember: true,
    members: 3,
    joining: [],
    hints: [],
    unstored: [],
    writes,
  });
  const status = parseStatus({ ...STATUS, hints: {}, safety: closing });
  const facts = toDesktopFacts({ phase: 'running', status, conflicts: 1, safeModeReason: null });
  assert.equal(trayModel(facts, false).tooltip, 'Ringleaf: Orchard\n1 Konflikt. 2 nicht synchronisiert');
});

test('the tray names unsaved typing, and closing the window waits for it', () => {
  for (const facts of [FINE, { ...FINE, members: 1, alive: 1 }])
    assert.equal(trayStateText({ ...facts, hasUnsavedTyping: true }), 'Your changes aren’t saved yet');
  const facts = { hasTray: false, closeToTray: null, quitting: false, hasUploads: false };
  assert.equal(closeAction({ ...facts, hasUnsavedTyping: true }), 'quit');
});

test('the tray names unfinished uploads, whatever the member reports', () => {
  for (const facts of [FINE, { ...FINE, members: 1, alive: 1 }, { ...FINE, waiting: 2 }]) {
    const texts = (['running', 'paused', 'failed'] as const).map((uploads) => trayStateText({ ...facts, uploads }));
    assert.deepEqual(texts, ['Uploading…', 'Upload paused', 'Upload failed']);
  }
  assert.equal(trayModel({ ...FINE, uploads: 'failed' }, false).state, 'problem');
});

test('a reminder keeps its title and time of day', () => {
  const item = { bucket: 'b', key: '17', field: 'due', date: '2027-01-04', label: 'Due', inDays: 0, person: null };
  const reminders = { count: 2, items: [item, { ...item, title: 'Miller', time: '14:30' }] };
  assert.deepEqual(parseReminders(reminders), reminders);
});

test('the tray names a missing second copy, and quitting does not wait for one', () => {
  const safety = { verdict: 'one-copy', isSafe: false, words: 'No second copy', detail: '', underWay: 0 };
  const status = parseStatus({ ...STATUS, hints: {}, safety, closing: { isSafe: true } })!;
  const facts = toDesktopFacts({ phase: 'running', status, conflicts: 0, safeModeReason: null });
  assert.match(trayModel({ ...facts, waiting: 2 }, false).tooltip, /No second copy$/);
  assert.equal(waitingOf(status, []).isSafe, true);
});

test('a folder with one copy does not keep quitting from waiting for other records', () => {
  const safety = { verdict: 'one-copy', isSafe: false, words: 'No second copy', detail: '', underWay: 0 };
  const status = parseStatus({ ...STATUS, safety, closing: { isSafe: false } })!;
  assert.equal(waitingOf(status, []).isSafe, false);
});

test('an unstored file is a problem in the tray, also in a team of one', () => {
  const safety = { verdict: 'unstored', isSafe: false, words: 'File not saved', detail: '', underWay: 0 };
  const status = parseStatus({ ...STATUS, safety });
  const facts = toDesktopFacts({ phase: 'running', status, conflicts: 0, safeModeReason: null });
  const { state, tooltip } = trayModel({ ...facts, members: 1 }, false);
  assert.deepEqual([state, tooltip.includes('File not saved')], ['problem', true]);
});
