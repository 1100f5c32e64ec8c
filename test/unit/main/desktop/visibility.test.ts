import assert from 'node:assert/strict';
import { EventEmitter } from 'node:events';
import { test } from 'node:test';
import { type MemberEvents, MemberHost } from '../../../../main/desktop/member-host.ts';
import { watchHidden } from '../../../../main/desktop/visibility.ts';
import { VirtualClock } from '../../../virtual-time.ts';

const ignore = (): void => undefined;

test('each run of the member learns whether a window is visible, also if none was opened', () => {
  const reports: boolean[] = [];
  const runs: MemberEvents[] = [];
  const clock = new VirtualClock();
  const host = new MemberHost<never>({
    spawn(events) {
      runs.push(events);
      const setHidden = (isHidden: boolean): void => void reports.push(isHidden);
      return {
        setHidden,
        askToStop: ignore,
        setAsleep: ignore,
        kill: ignore,
        addClient: ignore,
        unlock: ignore,
        answer: ignore,
      };
    },
    clock,
    onReady: ignore,
    onDown: ignore,
    onLocked: ignore,
    onKeychain: () => assert.fail(),
    onSafeMode: ignore,
    onTeams: ignore,
  });
  host.start();
  runs[0]!.onMessage({ type: 'ready' });
  assert.deepEqual(reports.splice(0), [true]);

  let last = 'show';
  const window = Object.assign(new EventEmitter(), {
    isDestroyed: () => last === 'closed',
    isVisible: () => last !== 'hide',
    isMinimized: () => last === 'minimize',
  });
  watchHidden(window, (isHidden) => host.setHidden(isHidden));
  for (last of ['hide', 'show', 'minimize', 'restore', 'closed']) window.emit(last);
  assert.deepEqual(reports.splice(0), [false, true, false, true, false, true]);

  runs[0]!.onExit(null);
  while (runs.length < 2) assert.ok(clock.fireNext());
  runs[1]!.onMessage({ type: 'ready' });
  assert.deepEqual(reports, [true]);
});
