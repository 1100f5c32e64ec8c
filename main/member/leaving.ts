/** Leaving a team: once this device is out of it, its session ends, and its store makes room for an empty one. */
import { setTimeout as delay } from 'node:timers/promises';
import { expect } from '../engine/answers.ts';
import type { LeaveResult } from '../contract/index.ts';
import type { Engine, Log } from '../engine/engine.ts';
import type { Seat } from './local-state.ts';
import type { TeamSession } from './team-session.ts';

export interface LeavingInit {
  readonly seat: Pick<Seat, 'identity' | 'vacate'>;
  readonly log: Log;
  /** The session has ended; the store is still that of the team. */
  readonly onEnded: () => void;
  /** This device is in no team any more, or its store could not be set aside. */
  readonly onOver: () => void;
}

/** A leaver goes when its peers have closed the door, which shows that they have heard. */
const FAREWELL_MS = 5_000;
const FAREWELL_POLL_MS = 100;

export class Leaving {
  readonly #init: LeavingInit;
  /** While the team is closed down after leaving. */
  #underWay: Promise<string> | undefined;
  /** Settles with the path of the old store once this device has left. */
  #left = departure();
  /** It leaves without waiting for others to have what is here. */
  #isForced = false;

  constructor(init: LeavingInit) {
    this.#init = init;
  }

  get isUnderWay(): boolean {
    return this.#underWay !== undefined;
  }

  /** @throws ApiError where this device has to stay. */
  async ask(
    engine: Engine,
    { force, timeoutMs }: { readonly force: boolean; readonly timeoutMs: number },
  ): Promise<LeaveResult> {
    const gone = this.#left.promise;
    expect(await engine.execute({ kind: 'leave', force }), 'departing');
    // A later call without force takes nothing back.
    this.#isForced ||= force;
    const setAside = await Promise.race([gone, delay(timeoutMs, undefined, { ref: false })]);
    if (setAside !== undefined) return { status: 'left', setAside, waitingFor: [] };
    return { status: 'leaving', setAside: null, waitingFor: engine.leaveWaitsFor() };
  }

  /** @param isUnsure It is not known whether others have all that is in the store. */
  closeDown(session: TeamSession, isUnsure = false): void {
    if (this.#underWay !== undefined) return;
    this.#isForced ||= isUnsure;
    const { resolve, reject } = this.#left;
    this.#left = departure();
    this.#underWay = this.#vacate(session).finally(() => {
      this.#underWay = undefined;
      this.#init.onOver();
    });
    this.#underWay.then(resolve, (error: unknown) => {
      this.#init.log('error', 'The team could not be closed down.', { err: error });
      reject(error);
    });
  }

  /** Resolves when no team is being closed down any more. */
  async settled(): Promise<void> {
    await this.#underWay?.catch(() => undefined);
  }

  async #vacate(session: TeamSession): Promise<string> {
    const { seat, log, onEnded } = this.#init;
    const { engine, charter } = session;
    let waitedMs = 0;
    do {
      await delay(FAREWELL_POLL_MS);
      waitedMs += FAREWELL_POLL_MS;
    } while (waitedMs < FAREWELL_MS && engine.standing().connected > 0);
    const self = seat.identity.signer.member;
    const wasLast = !engine
      .members()
      .some(({ record: { member, status } }) => member !== self && (status === 'up' || status === 'joining'));
    await session.stop();
    onEnded();
    const setAside = await seat.vacate(wasLast || this.#isForced);
    this.#isForced = false;
    log('info', 'This device has left its team.', { team: charter.team.name, setAside });
    return setAside;
  }
}

/** Nobody may be waiting for it when it fails. */
function departure(): PromiseWithResolvers<string> {
  const resolvers = Promise.withResolvers<string>();
  resolvers.promise.catch(() => undefined);
  return resolvers;
}
