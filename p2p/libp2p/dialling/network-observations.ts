/**
 * Recent network events for connection diagnostics: dial outcomes, peers found by mDNS, refusals, and devices from
 * other teams. The data is bounded, kept in memory, and affects no decisions.
 */
import type { MemberId } from '../../types.ts';
import { setNewest } from '../../maps.ts';
import type { DialOutcome, NetworkSeen } from './facts.ts';

/** The reason a member gave for refusing us. */
export type RefusalReason = NetworkSeen['refusals'][number]['reason'];

/** The member and addresses of a dial. */
export interface DialTarget {
  readonly key: string;
  readonly member: MemberId | undefined;
  readonly addresses: readonly string[];
  readonly byHand: boolean;
}

interface Dial extends Omit<DialTarget, 'key'> {
  readonly outcome: DialOutcome;
  readonly failures: number;
  readonly atMs: number;
}

const DIALS_MAX = 64;
const PEERS_MAX = 64;
const ADDRESSES_SHOWN = 8;

export class NetworkObservations {
  readonly #nowMs: () => number;
  readonly #mdnsOn: boolean;
  readonly #startMs: number;
  readonly #dials = new Map<string, Dial>();
  readonly #discoveredMs = new Map<MemberId, number>();
  readonly #refusals = new Map<MemberId, { readonly reason: RefusalReason; readonly atMs: number }>();
  readonly #strangers = new Map<string, number>();

  constructor(nowMs: () => number, mdnsOn: boolean) {
    this.#nowMs = nowMs;
    this.#mdnsOn = mdnsOn;
    this.#startMs = nowMs();
  }

  dialled({ key, ...target }: DialTarget, outcome: DialOutcome): void {
    const failures =
      outcome === 'reached' ? 0 : (this.#dials.get(key)?.failures ?? 0) + (outcome === 'knocking' ? 0 : 1);
    this.#keep(key, { ...target, outcome, failures, atMs: this.#nowMs() });
  }

  forget(key: string): void {
    this.#dials.delete(key);
  }

  /** Records an admission in either direction, which clears earlier failures. */
  admitted(member: MemberId): void {
    this.#refusals.delete(member);
    for (const [key, dial] of this.#dialsOf(member))
      this.#keep(key, { ...dial, outcome: 'reached', failures: 0, atMs: this.#nowMs() });
  }

  /** Records that an outbound connection closed before we were admitted. */
  closedBeforeAdmission(member: MemberId, outcome: DialOutcome): void {
    for (const [key, dial] of this.#dialsOf(member))
      this.#keep(key, { ...dial, outcome, failures: dial.failures + 1, atMs: this.#nowMs() });
  }

  refused(by: MemberId, reason: RefusalReason): void {
    setNewest(this.#refusals, by, { reason, atMs: this.#nowMs() }, PEERS_MAX);
  }

  /** Outcome of the latest dial under this key. */
  outcomeAt(key: string): DialOutcome | undefined {
    return this.#dials.get(key)?.outcome;
  }

  discovered(member: MemberId): void {
    setNewest(this.#discoveredMs, member, this.#nowMs(), PEERS_MAX);
  }

  stranger(peer: string): void {
    setNewest(this.#strangers, peer, this.#nowMs(), PEERS_MAX);
  }

  seen(deafOn: readonly string[] = []): NetworkSeen {
    const nowMs = this.#nowMs();
    const ago = (atMs: number): number => Math.max(0, Math.round(nowMs - atMs));
    const lastOf = (times: Iterable<number>): number | null => {
      const latest = Math.max(...times);
      return Number.isFinite(latest) ? ago(latest) : null;
    };
    return {
      sinceMs: ago(this.#startMs),
      mdns: {
        on: this.#mdnsOn,
        heard: this.#discoveredMs.size,
        lastAgoMs: lastOf(this.#discoveredMs.values()),
        deafOn,
      },
      dials: [...this.#dials.values()].map(({ member, addresses, byHand, outcome, failures, atMs }) => ({
        member: member ?? null,
        addresses,
        byHand,
        outcome,
        failures,
        agoMs: ago(atMs),
      })),
      refusals: [...this.#refusals].map(([member, { reason, atMs }]) => ({ member, reason, agoMs: ago(atMs) })),
      otherTeams: { devices: this.#strangers.size, lastAgoMs: lastOf(this.#strangers.values()) },
    };
  }

  #dialsOf(member: MemberId): readonly (readonly [string, Dial])[] {
    return [...this.#dials].filter(([, dial]) => dial.member === member);
  }

  #keep(key: string, dial: Dial): void {
    setNewest(this.#dials, key, { ...dial, addresses: dial.addresses.slice(0, ADDRESSES_SHOWN) }, DIALS_MAX);
  }
}
