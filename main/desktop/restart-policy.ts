import { backoff } from '../base/runtime/clock.ts';
import { isStoreLocked, LOCK_RETRIES, lockRetryMs } from './locked-store.ts';
/* eslint-disable ringleaf/no-bare-text -- the reasons are log entries */
/**
 * Decides when to start, stop, kill and restart the member process, and when to give up and enter safe mode. Pure: the
 * caller passes a monotonic time.
 *
 *                 ready               exited
 *   off ─start→ starting ──→ running ───────→ waiting ─timer→ starting
 *                  │ failed     │ stop            │ too many, or fatal
 *                  ▼            ▼                 ▼
 *               ending       stopping ─exited→ stopped      safe ─start→ starting
 *
 * Startup has no deadline. A store may need minutes to rebuild its trees, and killing it would restart the rebuild.
 */

/** How long the member has to flush and exit before it is killed. */
export const STOP_DEADLINE_MS = 8_000;
/** The first restart delay. It doubles with each crash within `CRASH_WINDOW_MS`. */
export const BACKOFF_FIRST_MS = 250;
export const BACKOFF_MAX_MS = 10_000;
/** This many crashes within `CRASH_WINDOW_MS` count as a crash loop. */
export const CRASHES_MAX = 5;
export const CRASH_WINDOW_MS = 120_000;
/**
 * Invalid options (1) and an unusable data folder (5) would fail again, unless the store is only locked. These codes
 * count only if the member reports them itself, because Node also exits with 1 after an uncaught error.
 */
const FATAL_EXIT_CODES: readonly number[] = [1, 5];

export interface Failure {
  readonly exitCode: number;
  readonly message: string;
}

interface Past {
  /** Times of the crashes in the window, oldest first. */
  readonly crashes: readonly number[];
  /** The failure that the member reported before its last exit. */
  readonly failure: Failure | null;
  /** Starts that found the store locked since the member was last ready. They are not crashes. */
  readonly lockedStarts: number;
}

export type RestartState = Past &
  (
    | { readonly phase: 'off' | 'starting' | 'running' | 'safe' | 'stopped' }
    | { readonly phase: 'waiting' | 'ending' | 'stopping'; readonly until: number }
  );

export type RestartEvent =
  | { readonly type: 'start' | 'ready' | 'timer' | 'stop' }
  | { readonly type: 'failed'; readonly failure: Failure }
  | { readonly type: 'exited'; readonly code: number | null };

export type RestartEffect =
  | { readonly type: 'spawn' | 'ask-stop' | 'kill' | 'stopped' }
  | { readonly type: 'wake-at'; readonly at: number }
  | { readonly type: 'safe-mode'; readonly reason: string };

export interface RestartStep {
  readonly state: RestartState;
  readonly effects: readonly RestartEffect[];
}

export const RESTART_INITIAL: RestartState = { phase: 'off', crashes: [], failure: null, lockedStarts: 0 };

export function restartStep(state: RestartState, event: RestartEvent, now: number): RestartStep {
  switch (event.type) {
    case 'start':
      return onStart(state);
    case 'ready':
      return state.phase === 'starting' ? to({ ...past(state), phase: 'running', lockedStarts: 0 }) : to(state);
    case 'failed':
      return onFailed(state, event.failure, now);
    case 'exited':
      return onExited(state, event.code, now);
    case 'timer':
      return onTimer(state, now);
    case 'stop':
      return onStop(state, now);
  }
}

/** A manual start from safe mode resets the counts. */
function onStart(state: RestartState): RestartStep {
  if (state.phase !== 'off' && state.phase !== 'safe') return to(state);
  return to({ ...RESTART_INITIAL, phase: 'starting' }, { type: 'spawn' });
}

function onFailed(state: RestartState, failure: Failure, now: number): RestartStep {
  if (state.phase === 'stopping') return to({ ...state, failure });
  if (state.phase !== 'starting' && state.phase !== 'running') return to(state);
  const until = now + STOP_DEADLINE_MS;
  return to({ ...past(state), phase: 'ending', failure, until }, { type: 'wake-at', at: until });
}

function onExited(state: RestartState, code: number | null, now: number): RestartStep {
  if (state.phase === 'stopping') return to({ ...past(state), phase: 'stopped' }, { type: 'stopped' });
  if (state.phase !== 'starting' && state.phase !== 'running' && state.phase !== 'ending') return to(state);
  if (isStoreLocked(state.failure?.message) && state.lockedStarts < LOCK_RETRIES) {
    const lockedStarts = state.lockedStarts + 1;
    return restartAt({ ...past(state), lockedStarts }, now + lockRetryMs(lockedStarts));
  }
  const crashes = [...state.crashes.filter((at) => now - at < CRASH_WINDOW_MS), now];
  const failure = state.failure ?? { exitCode: code ?? -1, message: endedWith(code) };
  if (state.failure !== null && FATAL_EXIT_CODES.includes(failure.exitCode)) {
    return to({ ...past(state), phase: 'safe', crashes, failure }, { type: 'safe-mode', reason: failure.message });
  }
  if (crashes.length >= CRASHES_MAX) {
    const reason = `It stopped ${crashes.length} times in ${CRASH_WINDOW_MS / 60_000} minutes. Last: ${failure.message}`;
    return to({ ...past(state), phase: 'safe', crashes, failure }, { type: 'safe-mode', reason });
  }
  return restartAt({ ...past(state), crashes }, now + backoffMs(crashes.length));
}

function restartAt(counts: Past, until: number): RestartStep {
  return to({ ...counts, phase: 'waiting', failure: null, until }, { type: 'wake-at', at: until });
}

function onTimer(state: RestartState, now: number): RestartStep {
  if (state.phase !== 'waiting' && state.phase !== 'ending' && state.phase !== 'stopping') return to(state);
  if (now < state.until) return to(state, { type: 'wake-at', at: state.until });
  if (state.phase === 'waiting') return to({ ...past(state), phase: 'starting' }, { type: 'spawn' });
  return to(state, { type: 'kill' });
}

function onStop(state: RestartState, now: number): RestartStep {
  switch (state.phase) {
    case 'starting':
    case 'running':
    case 'ending': {
      const until = now + STOP_DEADLINE_MS;
      return to({ ...past(state), phase: 'stopping', until }, { type: 'ask-stop' }, { type: 'wake-at', at: until });
    }
    case 'off':
    case 'waiting':
    case 'safe':
      return to({ ...past(state), phase: 'stopped' }, { type: 'stopped' });
    case 'stopping':
    case 'stopped':
      return to(state);
  }
}

export function backoffMs(crashes: number): number {
  return backoff({ firstMs: BACKOFF_FIRST_MS, maxMs: BACKOFF_MAX_MS }, crashes);
}

function endedWith(code: number | null): string {
  return code === null ? 'it was killed' : `it ended by itself with code ${code}`;
}

function past(state: RestartState): Past {
  return { crashes: state.crashes, failure: state.failure, lockedStarts: state.lockedStarts };
}

function to(state: RestartState, ...effects: readonly RestartEffect[]): RestartStep {
  return { state, effects };
}
