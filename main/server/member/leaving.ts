/** Leaves a team: once the handoff is complete, ends the session and archives the store. */
import { expect } from '../../base/engine/outcomes.ts';
import type { LeaveResult } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Log } from '../../base/runtime/scope.ts';
import type { LocalState } from './local-state.ts';
import type { TeamSession } from './team-session.ts';

export interface LeavingInit {
  readonly localState: Pick<LocalState, 'identity' | 'archiveAfterLeaving'>;
  readonly log: Log;
  /** Called when the session has ended, before the store is archived. */
  readonly onEnded: () => void;
  /** Called when archiving the store has finished or failed. */
  readonly onOver: () => void;
}

/** How long to wait for peers to disconnect, which shows that they know of the departure. */
const FAREWELL_MS = 5_000;
const FAREWELL_POLL_MS = 100;

export class Leaving {
  readonly #init: LeavingInit;
  /** Pending while the session is being closed. */
  #underWay: Promise<string> | undefined;
  /** Settles with the path of the old store once this device has left. */
  #left = departure();
  /** True if the device leaves without waiting for the handoff. */
  #isForced = false;

  constructor(init: LeavingInit) {
    this.#init = init;
  }

  get isUnderWay(): boolean {
    return this.#underWay !== undefined;
  }

  /** @throws ApiError if this device may not leave. */
  async ask(
    engine: Engine,
    { force, timeoutMs }: { readonly force: boolean; readonly timeoutMs: number },
  ): Promise<LeaveResult> {
    const gone = this.#left.promise;
    expect(await engine.execute({ kind: 'leave', force }), 'departing');
    // Once set, `force` stays in effect for later calls.
    this.#isForced ||= force;
    // Unlike `within`, this timer does not keep a stopped member's process alive.
    const timeout = Promise.withResolvers<undefined>();
    const cancel = engine.clock.after(timeoutMs, () => timeout.resolve(undefined));
    const setAside = await Promise.race([gone, timeout.promise]).finally(cancel);
    if (setAside !== undefined) return { status: 'left', setAside, waitingFor: [] };
    return { status: 'leaving', setAside: null, waitingFor: engine.leaveWaitsFor() };
  }

  /** @param isUnsure True if it is unknown whether the handoff was complete. */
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

  /** Resolves when no shutdown is in progress. */
  async settled(): Promise<void> {
    await this.#underWay?.catch(() => undefined);
  }

  async #vacate(session: TeamSession): Promise<string> {
    const { localState, log, onEnded } = this.#init;
    const { engine, credentials } = session;
    let waitedMs = 0;
    do {
      await engine.clock.sleep(FAREWELL_POLL_MS);
      waitedMs += FAREWELL_POLL_MS;
    } while (waitedMs < FAREWELL_MS && engine.standing().connected > 0);
    const self = localState.identity.signer.member;
    const wasLast = !engine
      .members()
      .some(
        ({ record: { member, status }, access }) =>
          member !== self && access !== 'reader' && (status === 'up' || status === 'joining'),
      );
    // A demoted device knows which of its writes the team lacks only once its copy is complete.
    const hasKept = !engine.standing().hasCopy || !(await session.kept.isEmpty().catch(() => false));
    await session.scope.stop();
    onEnded();
    const setAside = await localState.archiveAfterLeaving(wasLast || hasKept || this.#isForced);
    this.#isForced = false;
    log('info', 'This device has left its team.', { team: credentials.team.name, setAside });
    return setAside;
  }
}

/** The promise may reject with no caller waiting, so the rejection is marked as handled. */
function departure(): PromiseWithResolvers<string> {
  const resolvers = Promise.withResolvers<string>();
  resolvers.promise.catch(() => undefined);
  return resolvers;
}
