import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KeyName } from '../../../../main/contract/index.ts';
import {
  type NotificationEvent,
  notificationStep,
  GATHER_MS,
  isCausedLocally,
  INITIAL_NOTIFICATION_STATE,
  notificationText,
  NOTIFICATION_COOLDOWN_MS,
  REPORTED_MAX,
} from '../../../../main/desktop/conflict-notifications.ts';

/** Runs events and timers in order, and returns each notification with its time. */
function run(
  events: readonly (readonly [number, NotificationEvent])[],
  untilMs: number,
): { at: number; keys: string[] }[] {
  const shown: { at: number; keys: string[] }[] = [];
  const due = [...events];
  let state = INITIAL_NOTIFICATION_STATE;
  let wakeAt: number | null = null;
  for (let turn = 0; turn < 100_000; turn += 1) {
    const next = due[0]?.[0] ?? Infinity;
    const at = Math.min(next, wakeAt ?? Infinity);
    if (at > untilMs) return shown;
    const event = next === at ? due.shift()![1] : ({ type: 'timer' } as const);
    const step = notificationStep(state, event, at);
    ({ state, wakeAt } = step);
    if (step.show.length > 0) shown.push({ at, keys: step.show.map(({ key }) => key) });
  }
  assert.fail('the timers never stop');
}

const conflict = (key: string): NotificationEvent => ({ type: 'conflict', bucket: 'b', key });
const resolved = (key: string): NotificationEvent => ({ type: 'resolved', bucket: 'b', key });

test('conflicts that come together are one notification', () => {
  assert.deepEqual(
    run(
      [
        [0, conflict('a')],
        [10, conflict('b')],
        [20, conflict('a')],
      ],
      10 * NOTIFICATION_COOLDOWN_MS,
    ),
    [{ at: GATHER_MS, keys: ['a', 'b'] }],
  );
});

test('notifications are rate-limited, however many conflicts arrive', () => {
  const storm = Array.from({ length: 2_000 }, (_, nth) => [nth * 100, conflict(`k${nth}`)] as const);
  const shown = run(storm, 100 * NOTIFICATION_COOLDOWN_MS);
  for (const [nth, { at }] of shown.entries())
    if (nth > 0) assert.ok(at - shown[nth - 1]!.at >= NOTIFICATION_COOLDOWN_MS, String(at));
  assert.equal(shown.flatMap(({ keys }) => keys).length, 2_000, 'every conflict must be reported');
  assert.ok(shown.length <= 5);
});

test('a conflict is reported once, and only while unresolved', () => {
  assert.deepEqual(
    run(
      [
        [0, conflict('a')],
        [5, resolved('a')],
      ],
      NOTIFICATION_COOLDOWN_MS,
    ),
    [],
  );
  const again = run(
    [
      [0, conflict('a')],
      [5_000, conflict('a')],
      [200_000, resolved('a')],
      [200_001, conflict('a')],
    ],
    900_000,
  );
  assert.deepEqual(
    again.map(({ keys }) => keys),
    [['a'], ['a']],
  );
});

test('the list of reported conflicts is bounded', () => {
  let state = INITIAL_NOTIFICATION_STATE;
  for (let nth = 0; nth < 3 * REPORTED_MAX; nth += 1) {
    state = notificationStep(state, conflict(`k${nth}`), nth).state;
    if (nth % 10 === 0) state = notificationStep(state, { type: 'timer' }, nth + NOTIFICATION_COOLDOWN_MS).state;
  }
  assert.ok(state.gathered.length <= REPORTED_MAX && state.reported.length <= REPORTED_MAX);
});

test('a notification opens one conflict directly, several as a list', () => {
  const one: KeyName = { bucket: 'no/tes', key: 'a b' };
  assert.deepEqual(notificationText([one], true), {
    title: '1 new conflict',
    body: 'no/tes / a b',
    route: '#/conflicts/no%2Ftes/a%20b',
  });
  const many = Array.from({ length: 5 }, (_, nth) => ({ bucket: 'notes', key: `secret-${nth}` }));
  const named = notificationText(many, true);
  assert.equal(named.title, '5 new conflicts');
  assert.equal(named.body, 'notes / secret-0\nnotes / secret-1\nnotes / secret-2\nand 2 more');
  assert.equal(named.route, '#/conflicts');
  for (const keys of [[one], many]) {
    const { title, body } = notificationText(keys, false);
    assert.doesNotMatch(title + body, /secret|notes|a b/);
  }
  assert.ok(notificationText([{ bucket: 'b', key: '🌱'.repeat(500) }], true).body.length < 130);
});

test('conflicts caused by local writes are recognized', () => {
  const now = 1_000_000;
  const by = (writtenBy: string, writtenAtMs: number): { writtenBy: string; writtenAtMs: number } => ({
    writtenBy,
    writtenAtMs,
  });
  assert.equal(isCausedLocally([by('me', now - 1_000), by('ben', now + 9e9)], 'me', now), true);
  assert.equal(isCausedLocally([by('me', now - 60_000), by('ben', now)], 'me', now), false);
  assert.equal(isCausedLocally([by('cleo', now), by('ben', now)], 'me', now), false);
  assert.equal(isCausedLocally([by('me', now - 60_000), by('me', now - 90_000)], 'me', now), true);
});
