/** Lets background work yield to interactive requests, by backing off while the engine is overloaded. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Command, Outcome } from '../../../p2p/index.ts';
import type { Phrase } from '../../contract/phrase.ts';
import type { Engine } from './engine.ts';
import { ApiError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/errors.ts';
import { type Backoff, backoff } from '../runtime/clock.ts';
import { expect } from './outcomes.ts';

const TRIES_MAX = 40;
const OVERLOAD_BACKOFF: Backoff = { firstMs: 20, maxMs: 1_000 };

/** Like `engine.execute`, but retries an `overloaded` outcome for about half a minute. */
export async function executeWithRetry(engine: Pick<Engine, 'execute' | 'clock'>, command: Command): Promise<Outcome> {
  for (let tries = 1; ; tries += 1) {
    const outcome = await engine.execute(command);
    if (outcome.kind !== 'overloaded' || tries === TRIES_MAX) return outcome;
    await engine.clock.sleep(backoff(OVERLOAD_BACKOFF, tries));
  }
}

/** Like `executeWithRetry`, but narrows the outcome to `kind`. @throws ApiError if the engine refuses the command. */
export async function expectWithRetry<K extends Outcome['kind']>(
  engine: Pick<Engine, 'execute' | 'clock'>,
  command: Command,
  kind: K,
): Promise<Extract<Outcome, { readonly kind: K }>> {
  return expect(await executeWithRetry(engine, command), kind);
}

/** Blocking the event loop for this long is barely noticeable. */
const SLICE_MS = 10;

/**
 * Returns a function to await before each command in a long loop. Local reads resolve at once, so the loop would
 * otherwise starve the event loop.
 */
export function createYielder(): () => Promise<void> | undefined {
  let beganMs = performance.now();
  let turn: Promise<void> | undefined;
  return () => {
    if (turn === undefined && performance.now() - beganMs >= SLICE_MS) {
      turn = nextTurn().then(() => {
        beganMs = performance.now();
        turn = undefined;
      });
    }
    return turn;
  };
}

/** These waits give a busy or waking device time to respond. */
const OWNER_WAITS_MS: readonly number[] = [200, 500, 1_000, 2_000];

/** Like `executeWithRetry`, but repeats the command for a few seconds while `mayImprove` accepts its outcome. */
export async function executeWhile(
  engine: Pick<Engine, 'execute' | 'clock'>,
  command: Command,
  mayImprove: (outcome: Outcome) => boolean,
): Promise<Outcome> {
  for (const waitMs of OWNER_WAITS_MS) {
    const outcome = await executeWithRetry(engine, command);
    if (!mayImprove(outcome)) return outcome;
    await engine.clock.sleep(waitMs);
  }
  return executeWithRetry(engine, command);
}

/** Repeats the command for a few seconds while all owners in `away` are awaited. */
export function executeAwaitingOwners(
  engine: Pick<Engine, 'execute' | 'clock'>,
  command: Command,
  isAwaited: (member: string) => boolean,
): Promise<Outcome> {
  return executeWhile(engine, command, (outcome) => awayIn(outcome).length > 0 && awayIn(outcome).every(isAwaited));
}

/**
 * Like `executeWithRetry`, but fails if offline devices may hold writes that no reachable device has. @throws ApiError
 * `QUORUM_UNREACHABLE`.
 */
export async function executeRequiringAllOwners(
  engine: Pick<Engine, 'execute' | 'clock'>,
  command: Command,
): Promise<Outcome> {
  const last = await executeAwaitingOwners(engine, command, () => true);
  const silent = awayIn(last);
  if (silent.length === 0) return last;
  throw new ApiError('QUORUM_UNREACHABLE', t.phrase('ownersWentOffline'), {
    needed: silent.length,
    acks: 0,
    durable: 0,
    silent,
  });
}

function awayIn(outcome: Outcome): readonly string[] {
  return 'away' in outcome ? (outcome.away ?? []) : [];
}

/** Runs work, unless too much is running already. @throws ApiError `OVERLOADED`. */
export type Limit = <T>(work: () => Promise<T>) => Promise<T>;

export function concurrencyLimit(max: number, refusal: Phrase | string): Limit {
  let running = 0;
  return async (work) => {
    if (running >= max) throw new ApiError('OVERLOADED', refusal);
    running += 1;
    try {
      return await work();
    } finally {
      running -= 1;
    }
  };
}
