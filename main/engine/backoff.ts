/** Work that nobody waits for by the second gives way to people: where the core is full it tries again. */
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import type { Command, Outcome } from '../../p2p/index.ts';
import type { Engine } from './engine.ts';
import { ApiError } from '../contract/api-error.ts';

const TRIES_MAX = 40;
const FIRST_WAIT_MS = 20;
const WAIT_MS_MAX = 1_000;

/** Like `engine.execute`, but `overloaded` only after half a minute of it. */
export async function executePatiently(engine: Pick<Engine, 'execute'>, command: Command): Promise<Outcome> {
  let waitMs = FIRST_WAIT_MS;
  for (let tries = 1; ; tries += 1) {
    const outcome = await engine.execute(command);
    if (outcome.kind !== 'overloaded' || tries === TRIES_MAX) return outcome;
    await sleep(waitMs);
    waitMs = Math.min(2 * waitMs, WAIT_MS_MAX);
  }
}

/** Work of so long is hardly felt by others. */
const SLICE_MS = 10;

/**
 * For thousands of commands in a row: what this device reads by itself is there at once, so nothing else
 * would have its turn in between. @returns to be awaited before each of them.
 */
export function givingWay(): () => Promise<void> | undefined {
  let beganMs = performance.now();
  let turn: Promise<void> | undefined;
  return () => {
    if (turn === undefined && performance.now() - beganMs >= SLICE_MS) {
      turn = nextTurn().then(() => {
        [beganMs, turn] = [performance.now(), undefined];
      });
    }
    return turn;
  };
}

/** A device that is busy, or has just woken, is back within that time. */
const HEARING_WAITS_MS: readonly number[] = [200, 500, 1_000, 2_000];

/** The same, for what must not lack a write that devices which are away may have among themselves. @throws ApiError `QUORUM_UNREACHABLE`. */
export async function executeHearingAll(engine: Pick<Engine, 'execute'>, command: Command): Promise<Outcome> {
  for (const waitMs of HEARING_WAITS_MS) {
    const outcome = await executePatiently(engine, command);
    if (awayIn(outcome).length === 0) return outcome;
    await sleep(waitMs);
  }
  const last = await executePatiently(engine, command);
  const silent = awayIn(last);
  if (silent.length === 0) return last;
  throw new ApiError('QUORUM_UNREACHABLE', 'Devices have gone that may have something which nobody else has.', {
    needed: silent.length,
    acks: 0,
    durable: 0,
    silent,
  });
}

function awayIn(outcome: Outcome): readonly string[] {
  return 'away' in outcome ? (outcome.away ?? []) : [];
}
