import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  ANSWER_MAX_MS,
  beginQuit,
  forTransfers,
  mostPressing,
  QUIT_DEADLINE_MS,
  quitAction,
  SIGTERM_DEADLINE_MS,
  SILENT_MS,
  WAIT_DEADLINE_MS,
  transfersOf,
  type Waiting,
  extendDeadline,
} from '../../../../main/desktop/quit-plan.ts';
import { quitPage } from '../../../../main/desktop/pages.ts';

const SAFE: Waiting = {
  underWay: 0,
  isSafe: true,
  isReadOnly: false,
  hints: 0,
  reachable: false,
  words: 'Safe to close',
  detail: 'All is well.',
};
const HINTS: Waiting = {
  ...SAFE,
  isSafe: false,
  hints: 2,
  reachable: true,
  words: '2 not synced',
  detail: 'On no other device yet.',
};
const GONE: Waiting = { ...HINTS, reachable: false };

test('a safe device quits at once', () => {
  assert.deepEqual(quitAction(beginQuit(0, true), SAFE, 0), { kind: 'quit' });
  assert.deepEqual(
    quitAction(beginQuit(0, true), { ...SAFE, hints: 3 }, 0),
    { kind: 'quit' },
    'hints for replicated writes must not delay quitting',
  );
  assert.deepEqual(
    quitAction(beginQuit(0, true), { ...GONE, isReadOnly: true }, 0),
    { kind: 'quit' },
    'a read-only store must not delay quitting',
  );
});

test('pending copies delay quitting, at first without a window', () => {
  const run = beginQuit(0, true);
  for (const waiting of [
    HINTS,
    GONE,
    { ...SAFE, hints: 1, reachable: true },
    { ...SAFE, underWay: 1 },
    { ...GONE, hints: 0 },
  ]) {
    assert.equal(quitAction(run, waiting, 0).kind, 'wait');
    const shown = quitAction(run, waiting, SILENT_MS);
    assert.ok(shown.kind === 'show');
    assert.equal(shown.words, waiting.words);
    assert.match(
      shown.detail,
      /^(On no other device yet|All is well)\. .* within 20 seconds\. Any remaining changes stay on this device/,
    );
    assert.deepEqual(
      quitAction(run, waiting, SILENT_MS + 5_000),
      shown,
      'the action must not change while the status is unchanged',
    );
  }
});

test('quitting always ends by its deadline', () => {
  for (const waiting of [HINTS, { ...GONE, underWay: 9 }, null]) {
    assert.deepEqual(quitAction(beginQuit(5, true), waiting, 5 + QUIT_DEADLINE_MS), { kind: 'quit' });
    assert.deepEqual(quitAction(beginQuit(5, false), waiting, 5 + SIGTERM_DEADLINE_MS), { kind: 'quit' });
    assert.deepEqual(quitAction(extendDeadline(beginQuit(5, true), 10), waiting, 10 + WAIT_DEADLINE_MS), {
      kind: 'quit',
    });
  }
  assert.equal(quitAction(beginQuit(0, true), null, ANSWER_MAX_MS - 1).kind, 'wait');
  assert.equal(quitAction(beginQuit(0, true), null, ANSWER_MAX_MS).kind, 'quit');
});

test('"Wait" extends the deadline', () => {
  const run = extendDeadline(beginQuit(0, true), 10_000);
  const move = quitAction(run, HINTS, QUIT_DEADLINE_MS + 1);
  assert.ok(move.kind === 'show');
  assert.match(move.detail, /10 minutes/);
});

test('unfinished transfers hold a quit until they end or the user decides', () => {
  const lateMs = 2 * WAIT_DEADLINE_MS;
  for (const [transfers, words] of [
    ['running', 'Files are still transferring'],
    ['paused', 'Some uploads aren’t finished'],
    ['failed', 'Some uploads aren’t finished'],
  ] as const) {
    // Large files can keep the member from responding.
    for (const waiting of [SAFE, HINTS, null]) {
      assert.equal(quitAction(beginQuit(0, true), waiting, 0, transfers).kind, 'wait');
      const move = quitAction(forTransfers(beginQuit(0, true), lateMs, transfers), waiting, lateMs, transfers);
      assert.equal(move.kind === 'show' && move.words, words);
    }
    const unattended = forTransfers(beginQuit(0, false), 1, transfers);
    assert.equal(quitAction(unattended, SAFE, 1, transfers).kind, 'quit', 'an unattended quit must not wait');
  }
});

test('quitting waits for unsaved typing, and says why', () => {
  const run = beginQuit(0, true);
  assert.equal(quitAction(run, SAFE, 0, 'none', true).kind, 'wait');
  const move = quitAction(run, SAFE, SILENT_MS, 'none', true);
  assert.ok(move.kind === 'show');
  assert.match(`${move.words}: ${move.detail}`, /^Your changes aren’t saved yet: .* in 20 seconds at the latest/);
  assert.equal(quitAction(run, SAFE, QUIT_DEADLINE_MS, 'none', true).kind, 'quit');
  assert.equal(
    quitAction(beginQuit(0, false), SAFE, SILENT_MS, 'none', true).kind,
    'wait',
    'SIGTERM must also wait for unsaved typing',
  );
});

test('the time limit starts once file transfers end', () => {
  const run = forTransfers(forTransfers(beginQuit(0, true), 1_000, 'running'), 2_000, 'none');
  assert.equal(quitAction(run, GONE, QUIT_DEADLINE_MS).kind, 'show');
  assert.deepEqual(quitAction(run, GONE, 1_000 + QUIT_DEADLINE_MS), { kind: 'quit' });
  const waited = forTransfers(extendDeadline(beginQuit(0, true), 500), 1_000, 'running');
  assert.equal(waited.deadlineAt, 1_000 + WAIT_DEADLINE_MS, 'a limit that the user extended must be kept');
});

test('SIGTERM waits for writes silently, not for absent members', () => {
  const run = beginQuit(0, false);
  assert.equal(quitAction(run, HINTS, SILENT_MS).kind, 'wait');
  assert.equal(quitAction(run, GONE, 0).kind, 'quit');
  assert.equal(quitAction(run, { ...SAFE, underWay: 1 }, SILENT_MS).kind, 'wait');
});

test('the quit page escapes its text', () => {
  assert.doesNotMatch(quitPage({ words: '<b>', detail: '"<img>', nonce: 'AAAAAAAAAAAAAAAA' }), /<b>|<img>/);
});

test('an upload from a phone or a program, into any team, delays quitting like the window’s own', () => {
  const waiting = mostPressing([HINTS, { ...SAFE, isReceiving: true }]);
  assert.equal(transfersOf('none', waiting), 'running');
  assert.equal(transfersOf('none', HINTS), 'none');
});
