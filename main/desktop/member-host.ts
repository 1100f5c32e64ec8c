import * as v from 'valibot';
import { type KeychainResponse, type KeychainRequest, keychainRequest } from '../base/device/keychain-messages.ts';
import { parseOrNull } from '../base/formats/parse.ts';
import type { Clock } from '../base/runtime/clock.ts';
import { isStoreLocked } from './locked-store.ts';
import { t } from './messages.ts';
import {
  RESTART_INITIAL,
  restartStep,
  type RestartEffect,
  type RestartEvent,
  type RestartState,
} from './restart-policy.ts';
import { type RunningTeam, teamsSchema } from './team-watches.ts';

export interface MemberEvents {
  readonly onMessage: (message: unknown) => void;
  readonly onExit: (code: number | null) => void;
}

interface ClientInfo {
  readonly team: string | undefined;
  /** False for the app's own connection, which lasts as long as the member. */
  readonly isWindow: boolean;
}

/** One run of the member process. `Port` is the runtime's MessagePort type. */
export interface MemberProcess<Port> {
  readonly askToStop: () => void;
  readonly setAsleep: (isAsleep: boolean) => void;
  readonly setHidden: (isHidden: boolean) => void;
  readonly kill: () => void;
  readonly addClient: (port: Port, client: ClientInfo) => void;
  readonly unlock: (passphrase: string | null) => void;
  readonly answer: (answer: KeychainResponse) => void;
}

export interface MemberHostParts<Port> {
  readonly spawn: (events: MemberEvents) => MemberProcess<Port>;
  readonly clock: Clock;
  /** Called when the member is serving. Clients may be added until the next `onDown`. */
  readonly onReady: () => void;
  readonly onDown: () => void;
  /** Called when the member needs the passphrase. Reply with `unlock`. */
  readonly onLocked: (wasWrong: boolean, isEncrypted?: boolean) => void;
  /** Never rejects. May wait for the user to unlock the keychain. */
  readonly onKeychain: (ask: KeychainRequest) => Promise<KeychainResponse>;
  readonly onSafeMode: (reason: string) => void;
  /** Called with the list of teams at the start, and whenever it changes. */
  readonly onTeams: (teams: readonly RunningTeam[]) => void;
}

const MESSAGE_CHARS_MAX = 2_000;

/** Messages of the member process to its host. */
const messageSchema = v.variant('type', [
  keychainRequest,
  v.object({ type: v.literal('ready') }),
  v.object({ type: v.literal('teams'), teams: teamsSchema }),
  // The device key is encrypted, and the member is waiting for the passphrase.
  v.object({
    type: v.literal('locked'),
    wasWrong: v.fallback(v.boolean(), false),
    isEncrypted: v.optional(v.boolean()),
  }),
  v.object({
    type: v.literal('failed'),
    exitCode: v.fallback(v.pipe(v.number(), v.integer()), -1),
    // eslint-disable-next-line ringleaf/no-bare-text -- a log entry
    message: v.fallback(v.pipe(v.string(), v.nonEmpty()), 'it gave no reason'),
  }),
]);

/** Supervises the member process according to the restart policy, and stops it on exit. */
export class MemberHost<Port> {
  readonly #parts: MemberHostParts<Port>;
  readonly #waiting: (() => void)[] = [];
  #isHidden = true;
  #state: RestartState = RESTART_INITIAL;
  #process: MemberProcess<Port> | null = null;

  constructor(parts: MemberHostParts<Port>) {
    this.#parts = parts;
  }

  get serving(): boolean {
    return this.#state.phase === 'running';
  }

  get ended(): boolean {
    return this.#state.phase === 'stopped';
  }

  start(): void {
    this.#apply({ type: 'start' });
  }

  /** Resolves when the member process has exited. Safe to call repeatedly. */
  async stop(): Promise<void> {
    this.#apply({ type: 'stop' });
    if (this.ended) return;
    await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  /** Passes a client's port to the member. Returns `false` if the member is not serving; retry after `onReady`. */
  addClient(port: Port, client: ClientInfo): boolean {
    if (!this.serving || this.#process === null) return false;
    this.#process.addClient(port, client);
    return true;
  }

  /** Tells the member that the computer is about to sleep, or has woken. */
  setAsleep(isAsleep: boolean): void {
    this.#process?.setAsleep(isAsleep);
  }

  /** Tells the member, also after a restart, whether the app is without a visible window. */
  setHidden(isHidden: boolean): void {
    this.#isHidden = isHidden;
    if (this.serving) this.#process?.setHidden(isHidden);
  }

  /** With `null`, the member serves with its team locked, so that the window can ask for the unlock words. */
  unlock(passphrase: string | null): void {
    this.#process?.unlock(passphrase);
  }

  #apply(event: RestartEvent): void {
    const wasServing = this.serving;
    const step = restartStep(this.#state, event, this.#parts.clock.nowMs());
    this.#state = step.state;
    for (const effect of step.effects) this.#run(effect);
    if (wasServing && !this.serving) this.#parts.onDown();
    if (wasServing || !this.serving) return;
    this.#process?.setHidden(this.#isHidden);
    this.#parts.onReady();
  }

  #run(effect: RestartEffect): void {
    switch (effect.type) {
      case 'spawn':
        this.#spawn();
        return;
      case 'ask-stop':
        this.#process?.askToStop();
        return;
      case 'kill':
        this.#process?.kill();
        return;
      case 'wake-at':
        this.#parts.clock.after(effect.at - this.#parts.clock.nowMs(), () => this.#apply({ type: 'timer' }));
        return;
      case 'safe-mode':
        this.#parts.onSafeMode(isStoreLocked(effect.reason) ? t('storeLocked') : effect.reason);
        return;
      case 'stopped':
        for (const resolve of this.#waiting.splice(0)) resolve();
        return;
    }
  }

  /** Late events from an earlier process are ignored. */
  #spawn(): void {
    const started: MemberProcess<Port> = this.#parts.spawn({
      onMessage: (message) => {
        if (this.#process === started) this.#receive(message);
      },
      onExit: (code) => {
        if (this.#process !== started) return;
        this.#process = null;
        this.#apply({ type: 'exited', code });
      },
    });
    this.#process = started;
  }

  #receive(raw: unknown): void {
    const message = memberMessageOf(raw);
    if (message === null) return;
    if (message.type === 'ready') this.#apply({ type: 'ready' });
    else if (message.type === 'teams') this.#parts.onTeams(message.teams);
    else if (message.type === 'locked') this.#parts.onLocked(message.wasWrong, message.isEncrypted);
    else if (message.type === 'keychain') void this.#askKeychain(message);
    else this.#apply({ type: 'failed', failure: message });
  }

  /** A restarted member reuses request ids, so only the process that asked gets the answer. */
  async #askKeychain(ask: KeychainRequest): Promise<void> {
    const asking = this.#process;
    const answer = await this.#parts.onKeychain(ask);
    if (this.#process === asking) asking?.answer(answer);
  }
}

/** Validates a message from the member process. */
export function memberMessageOf(raw: unknown): v.InferOutput<typeof messageSchema> | null {
  const parsed = parseOrNull(messageSchema, raw);
  return parsed?.type === 'failed' ? { ...parsed, message: parsed.message.slice(0, MESSAGE_CHARS_MAX) } : parsed;
}
