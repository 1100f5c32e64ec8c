/**
 * The admitting side of pairing. It accepts requests for a limited time; the user compares the verification words and
 * decides.
 */
import { PairingGate } from '../../p2p/index.ts';
import type { MemberId } from '../../p2p/index.ts';
import { toIso } from '../base/engine/outcomes.ts';
import { ApiError } from '../contract/api-error.ts';
import type { Access, DoorInfo } from '../contract/index.ts';
import { hashToWords } from '../base/formats/member-words.ts';
import type { PairingPrompt, Offer, RunningHost } from '../base/engine/engine.ts';
import type { Scope } from '../base/runtime/scope.ts';
import { t } from '../shared/messages/membership.ts';
import type { Cancel } from '../base/runtime/clock.ts';
import { SerialQueue } from '../shared/serial-queue.ts';

export interface PairingHostInit {
  /** @throws ApiError if this device cannot admit members. */
  readonly host: () => Promise<Pick<RunningHost, 'acceptPairing'>>;
  readonly offer: () => Offer;
  /** Issues an invite that only `joiner` can use. */
  readonly inviteFor: (joiner: MemberId, access: Access | undefined) => Promise<string>;
}

interface Decision {
  readonly isWelcome: boolean;
  readonly access: Access | undefined;
}

interface Pending {
  readonly asked: PairingPrompt;
  readonly decide: (decision: Decision) => void;
  readonly dismiss: () => void;
}

/** How often to check whether the pairing period has expired. */
const EXPIRY_CHECK_MS = 1_000;

/** Emits `door` when a request arrives or ends, and when pairing opens or closes. */
export class PairingHost {
  readonly #scope: Scope;
  readonly #init: PairingHostInit;
  readonly #gate = new PairingGate();
  #open: { readonly untilWallMs: number; readonly stopChecks: Cancel; readonly close: () => Promise<void> } | undefined;
  #pending: Pending | undefined;
  /** Serializes opening and closing. */
  readonly #changes = new SerialQueue();

  constructor(scope: Scope, init: PairingHostInit) {
    this.#scope = scope;
    this.#init = init;
    scope.onStop(async () => void (await this.close()));
  }

  get info(): DoorInfo {
    const asked = this.#pending?.asked;
    return {
      openUntil: this.#open === undefined ? null : toIso(this.#open.untilWallMs),
      asking:
        asked === undefined
          ? null
          : {
              memberId: asked.member,
              name: asked.name,
              person: asked.person || null,
              words: hashToWords(asked.digest),
            },
    };
  }

  /**
   * Opens pairing, or restarts its time limit.
   * @throws ApiError if this device cannot admit members.
   */
  open(forMs: number): Promise<DoorInfo> {
    const { clock } = this.#scope;
    return this.#changes.run(async () => {
      const host = await this.#init.host();
      await this.#shut();
      this.#gate.open(clock.nowMs(), forMs);
      const close = await host.acceptPairing(this.#init.offer(), {
        begin: (joiner) => this.#gate.begin(joiner, clock.nowMs()),
        decide: (asked, signal) => this.#decide(asked, signal),
        end: (joiner, outcome) => {
          this.#gate.end(joiner, outcome, clock.nowMs());
          this.#closeIfExpired();
        },
      });
      this.#open = {
        untilWallMs: clock.wallMs() + forMs,
        close,
        stopChecks: this.#scope.every(EXPIRY_CHECK_MS, () => this.#closeIfExpired()),
      };
      this.#scope.emit({ type: 'door' });
      return this.info;
    });
  }

  /** Closes pairing and drops any request in progress. */
  close(): Promise<DoorInfo> {
    this.#turnAway();
    return this.#changes.run(async () => {
      // A concurrent `open` may have accepted another request in the meantime.
      this.#turnAway();
      await this.#shut();
      return this.info;
    });
  }

  /** @throws ApiError `NOT_FOUND` if `joiner` has no pending request. */
  answer(joiner: MemberId, isWelcome: boolean, access?: Access): DoorInfo {
    if (this.#pending?.asked.member !== joiner) throw new ApiError('NOT_FOUND', t.phrase('guestGone'));
    this.#pending.decide({ isWelcome, access });
    return this.info;
  }

  #turnAway(): void {
    this.#gate.reject();
    this.#pending?.dismiss();
  }

  async #decide(asked: PairingPrompt, signal: AbortSignal): Promise<string | undefined> {
    if (!this.#gate.show(asked.member)) throw new Error('the door was closed before its words were there');
    const { promise, resolve, reject } = Promise.withResolvers<Decision>();
    const dismiss = (): void => reject(new Error('nobody has decided'));
    signal.addEventListener('abort', dismiss);
    if (signal.aborted) dismiss();
    this.#pending = { asked, decide: resolve, dismiss };
    this.#scope.emit({ type: 'door' });
    try {
      const { isWelcome, access } = await promise;
      return isWelcome ? await this.#init.inviteFor(asked.member, access) : undefined;
    } finally {
      this.#pending = undefined;
      this.#scope.emit({ type: 'door' });
    }
  }

  /**
   * Closes pairing once either the monotonic or the wall clock has passed the deadline; the two differ after sleep. A
   * pending request can still be answered.
   */
  #closeIfExpired(): void {
    const { clock } = this.#scope;
    if (this.#open === undefined || (this.#gate.isOpen(clock.nowMs()) && clock.wallMs() < this.#open.untilWallMs))
      return;
    this.#changes
      .run(() => this.#shut())
      .catch((error: unknown) => this.#scope.log('warn', 'The door did not close.', { err: error }));
  }

  async #shut(): Promise<void> {
    const open = this.#open;
    if (open === undefined) return;
    this.#open = undefined;
    this.#gate.close();
    open.stopChecks();
    await open.close();
    this.#scope.emit({ type: 'door' });
  }
}
