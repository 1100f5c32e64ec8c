/**
 * Decides what an mDNS query contains, which queries get a response and when, without sockets or timers.
 *
 * A query lists the responses that its sender has cached, and their owners stay silent (known-answer suppression, RFC
 * 6762, section 7.1). Only connected members are listed, so a lost, outdated or forged response cannot hide a member
 * that still has to be dialled.
 */
import { isDeepStrictEqual } from 'node:util';
import { setNewest } from '../../maps.ts';
import { addressesToAdvertise } from '../../membership/listen-addresses.ts';
import type { MemberId } from '../../types.ts';
import { decodeMdnsMessage, encodeMdnsAnswer, encodeQuery } from './mdns-message.ts';

export interface ExchangeInit {
  readonly service: string;
  /** The addresses to advertise. If empty, this instance only queries. */
  readonly addresses: () => readonly string[];
  /** Extra TXT strings to advertise. */
  readonly texts?: readonly string[];
  readonly onFound: (member: MemberId, addresses: readonly string[], texts: readonly string[]) => void;
  /** Enables suppression. Without it, every peer responds to each query of this instance. */
  readonly peers?: {
    readonly isConnected: (member: MemberId) => boolean;
    /** Called for each query of a member that was found earlier. */
    readonly onHeard: (member: MemberId) => void;
  };
}

/** An evicted member responds to the next query. */
const CACHED_MAX = 256;
/** Minimum interval between multicast responses (RFC 6762, section 6). */
const RESPOND_EVERY_MS = 1_000;
/** A random delay keeps the devices that answer one query from sending at once (RFC 6762, section 6). */
const JITTER_MS_MIN = 20;
const JITTER_MS_MAX = 120;

export class MdnsExchange {
  readonly #init: ExchangeInit;
  readonly #name: string;
  readonly #nowMs: () => number;
  /** The instance name and time of each member's latest response. */
  readonly #cache = new Map<MemberId, { readonly name: string; readonly atMs: number }>();
  #advertised: readonly string[] = [];
  #respondedMs = Number.NEGATIVE_INFINITY;

  constructor(init: ExchangeInit, name: string, nowMs: () => number) {
    this.#init = init;
    this.#name = name;
    this.#nowMs = nowMs;
  }

  query(): Uint8Array {
    const known = [...this.#cache]
      .filter(([member]) => this.#init.peers?.isConnected(member) === true)
      .map(([, { name, atMs }]) => ({ name, ageMs: this.#nowMs() - atMs }));
    return encodeQuery(this.#init.service, this.#name, known);
  }

  /** @returns `own` for a message that looped back, and `respond` for a query that needs a response. */
  receive(bytes: Uint8Array): 'own' | 'respond' | 'done' {
    const message = decodeMdnsMessage(this.#init.service, bytes);
    if (message === undefined) return 'done';
    if (message.by === this.#name) return 'own';
    if (message.kind === 'answer') {
      setNewest(this.#cache, message.member, { name: message.by, atMs: this.#nowMs() }, CACHED_MAX);
      this.#init.onFound(message.member, message.addresses, message.texts);
      return 'done';
    }
    for (const [member, { name }] of this.#cache) if (name === message.by) this.#init.peers?.onHeard(member);
    const isKnown = message.known.includes(this.#name) && isDeepStrictEqual(this.#addresses(), this.#advertised);
    return isKnown ? 'done' : 'respond';
  }

  /** How long to wait before calling `respond`. @param random Uniform between 0 and 1. */
  responseDelayMs(random: number): number {
    const throttledMs = Math.max(0, this.#respondedMs + RESPOND_EVERY_MS - this.#nowMs());
    return throttledMs + JITTER_MS_MIN + random * (JITTER_MS_MAX - JITTER_MS_MIN);
  }

  /** @returns the response to send, or `undefined` if there is no address to advertise. */
  respond(): Uint8Array | undefined {
    this.#respondedMs = this.#nowMs();
    this.#advertised = this.#addresses();
    if (this.#advertised.length === 0) return undefined;
    return encodeMdnsAnswer(this.#init.service, this.#name, this.#advertised, this.#init.texts);
  }

  /** Forgets all responses, because the network may have changed (RFC 6762, section 10.3). */
  flush(): void {
    this.#cache.clear();
    this.#advertised = [];
  }

  #addresses(): readonly string[] {
    return addressesToAdvertise(this.#init.addresses());
  }
}
