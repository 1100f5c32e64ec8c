/** The joining side of pairing. A device without a team discovers nearby hosts and asks one to admit it. */
import { ApiError } from '../contract/api-error.ts';
import type { AskedNeighbour, NeighboursInfo, TeamInfo } from '../contract/index.ts';
import { hashToWords } from '../base/formats/member-words.ts';
import { joinAdvicePhrase } from '../base/formats/dial-messages.ts';
import type { JoinerNames, Identity, Neighbour, PairingEnd, Parts } from '../base/engine/engine.ts';
import type { Scope } from '../base/runtime/scope.ts';
import { t } from '../shared/messages/membership.ts';
import type { Cancel } from '../base/runtime/clock.ts';

export interface PairingGuestInit {
  readonly parts: Pick<Parts, 'searchNeighbours' | 'askToBeLetIn' | 'readInvite'>;
  readonly identity: () => Identity;
  /** The names of this device and its user. */
  readonly asker: () => JoinerNames;
  /** Rejects if `join` would, so that no host admits this device in vain. */
  readonly assertCanJoin: () => Promise<void>;
  /** Called when a pairing fails or is cancelled. */
  readonly onFailure: () => void;
  readonly join: (init: { readonly invite: string; readonly person?: string | null }) => Promise<TeamInfo>;
  /** Whether mDNS is enabled. */
  readonly mdns: boolean;
}

/** Discovery stops if its results are not polled for this long. */
const DISCOVERY_IDLE_MS = 15_000;
/**
 * The minimum time for which the words are shown if the client does not confirm them. Otherwise an impostor could
 * accept at once, and the words would vanish before anyone compared them.
 */
const WORDS_SHOWN_MS = 5_000;

export class PairingGuest {
  readonly #scope: Scope;
  readonly #init: PairingGuestInit;
  #search: ReturnType<Parts['searchNeighbours']> | undefined;
  #cancelIdle: Cancel | undefined;
  #asked: AskedNeighbour | null = null;
  #stopping = new AbortController();
  #confirmed: () => void = () => undefined;

  constructor(scope: Scope, init: PairingGuestInit) {
    this.#scope = scope;
    this.#init = init;
    scope.onStop(() => {
      this.#stopping.abort();
      this.stopDiscovery();
    });
  }

  /** Returns the hosts found so far, and starts or extends discovery. */
  poll(): NeighboursInfo {
    const { mdns } = this.#init;
    if (mdns) {
      this.#search ??= this.#init.parts.searchNeighbours(this.#scope.log);
      this.#cancelIdle?.();
      this.#cancelIdle = this.#scope.after(DISCOVERY_IDLE_MS, () => this.stopDiscovery());
    }
    const neighbours = (this.#search?.all ?? []).map(toInfo);
    return { isLooking: mdns, neighbours, asked: this.#asked };
  }

  /**
   * Starts pairing. Resolves when the verification words are ready; pairing continues in the background.
   * @param confirms If true, this device joins only after `confirm` is called.
   * @throws ApiError if pairing fails before the words are ready.
   */
  async ask(id: string, person: string | null | undefined, confirms = false): Promise<NeighboursInfo> {
    await this.#init.assertCanJoin();
    const neighbour = this.#search?.all.find(({ member }) => member === id);
    if (neighbour === undefined) {
      this.#init.onFailure();
      throw new ApiError('NOT_FOUND', t.phrase('hostNotFound'));
    }
    this.stopAsking();
    this.#stopping = new AbortController();
    const { signal } = this.#stopping;
    const { promise: words, resolve, reject } = Promise.withResolvers<void>();
    const confirmed = Promise.withResolvers<void>();
    this.#confirmed = confirmed.resolve;
    signal.addEventListener('abort', () => confirmed.reject(signal.reason));
    confirmed.promise.catch(() => undefined);
    const say = (state: AskedNeighbour['state'], more: Partial<AskedNeighbour> = {}): void => {
      if (!signal.aborted)
        this.#asked = {
          ...toInfo(neighbour),
          words: this.#asked?.words ?? [],
          toConfirm: false,
          message: null,
          state,
          ...more,
        };
    };
    say('reaching', { words: [] });
    const onCompare = (digest: Uint8Array): void => {
      say('comparing', { words: hashToWords(digest), toConfirm: confirms });
      resolve();
    };
    this.#pairAndJoin(neighbour, person, {
      signal,
      onCompare,
      onJoining: () => say('joining'),
      ...(confirms && { confirmed: confirmed.promise }),
    }).then(
      () => {
        this.#asked = null;
        resolve();
      },
      (error: unknown) => {
        this.#init.onFailure();
        if (!(error instanceof ApiError) && !signal.aborted)
          this.#scope.log('warn', 'A neighbour was asked in vain.', { err: error });
        const phrase = error instanceof ApiError ? error.phrase : t.phrase('pairingFailed');
        say('failed', {
          message: error instanceof ApiError ? error.message : t.phrase('pairingFailed').text,
          ...(phrase && { phrase }),
        });
        reject(error);
      },
    );
    await words;
    return this.poll();
  }

  /** Records that the user confirmed the verification words. */
  confirm(): NeighboursInfo {
    // Ignore a confirmation until the verification words are shown. It may be a late click meant for the previous host.
    if (this.#asked?.state === 'comparing') {
      this.#asked = { ...this.#asked, toConfirm: false };
      this.#confirmed();
    }
    return this.poll();
  }

  /** Cancels pairing. The request also disappears from the host's screen. */
  stopAsking(): NeighboursInfo {
    this.#stopping.abort();
    this.#asked = null;
    return this.poll();
  }

  /** Stops discovery. */
  stopDiscovery(): void {
    this.#cancelIdle?.();
    this.#search?.stop();
    this.#search = undefined;
  }

  async #pairAndJoin(
    neighbour: Neighbour,
    person: string | null | undefined,
    { signal, onCompare, onJoining, confirmed }: Asking,
  ): Promise<void> {
    const { parts, identity, asker, join } = this.#init;
    const { clock, log } = this.#scope;
    const { name, person: known } = asker();
    let shown: Promise<unknown> = Promise.resolve();
    const end = await parts.askToBeLetIn({
      identity: identity(),
      neighbour,
      signal,
      log,
      asker: { name, person: person === undefined ? known : (person ?? '') },
      onCompare: (digest) => {
        shown = confirmed ?? clock.sleep(WORDS_SHOWN_MS, signal).then(() => signal.throwIfAborted());
        shown.catch(() => undefined);
        onCompare(digest);
      },
    });
    if (end.kind !== 'invited') throw failureOf(end);
    const reading = parts.readInvite(end.invite);
    // The invite must come from the device that the user verified.
    if (!reading.ok || reading.inviter !== neighbour.member)
      throw new ApiError('INVITE_REFUSED', t.phrase('hostAnswerInvalid'));
    await shown;
    onJoining();
    await join({ invite: end.invite, ...(person !== undefined && { person }) });
  }
}

interface Asking {
  readonly signal: AbortSignal;
  readonly onCompare: (digest: Uint8Array) => void;
  readonly onJoining: () => void;
  readonly confirmed?: Promise<void>;
}

function toInfo({ member, team, person }: Neighbour): NeighboursInfo['neighbours'][number] {
  return { id: member, team, person: person || null };
}

function failureOf(end: Exclude<PairingEnd, { readonly kind: 'invited' }>): ApiError {
  if (end.kind === 'unreachable')
    return new ApiError(
      'INVITER_UNREACHABLE',
      t.phrase('hostUnreachable', { advice: joinAdvicePhrase(end.outcome, process.platform) }),
    );
  if (end.kind === 'closed') return new ApiError('INVITER_UNREACHABLE', t.phrase('hostClosed'));
  if (end.kind === 'unanswered') return new ApiError('INVITER_UNREACHABLE', t.phrase('hostUnattended'));
  if (end.why === 'busy') return new ApiError('OVERLOADED', t.phrase('hostBusy'));
  return new ApiError('INVITE_REFUSED', t.phrase('hostRefused'));
}
