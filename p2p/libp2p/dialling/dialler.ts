/**
 * A bounded address book of peers to stay connected to, with their retry times. Backoff doubles from half a second to
 * half a minute, with jitter so that a restarting team does not dial in lockstep.
 *
 * The dialler contacts members known to the Gate, manually added peers, and peers found by mDNS under the team's tag;
 * the hello then decides whether they belong. Anyone can announce thousands of peers over mDNS, so those are dialled
 * last and evicted first. A member that is connected through a relay is still dialled, until it answers directly.
 */
import type { Multiaddr } from '@multiformats/multiaddr';
import type { MemberId } from '../../types.ts';
import { hostOf, memberMultiaddrs, memberOf, parseAddress } from './addresses.ts';
import { NoAddressError, classifyDialFailure, SelfError } from './dial-failure.ts';
import type { DialOutcome } from './facts.ts';
import {
  DIAL_BACKOFF_MAX_MS,
  DIAL_BACKOFF_MIN_MS,
  DIALS_AT_ONCE_MAX,
  DIALS_OF_FOUND_MAX,
  PEER_BOOK_MAX,
} from '../limits.ts';
import { reasonOf } from '../log.ts';
import type { DialTarget } from './network-observations.ts';

export interface DiallerInit {
  readonly self: MemberId;
  readonly nowMs: () => number;
  /** Asks for a call of `tick`. */
  readonly requestTick: (delayMs?: number) => void;
  readonly isMember: (member: MemberId) => boolean;
  readonly isConnected: (member: MemberId) => boolean;
  /** Whether the member is connected, but only through a relay. */
  readonly isRelayed: (member: MemberId) => boolean;
  /** Dials the addresses, or looks up better ones. Resolves with the peer that was reached. */
  readonly dial: (member: MemberId | undefined, addresses: readonly Multiaddr[], byHand: boolean) => Promise<MemberId>;
  readonly onFailed: (member: MemberId, reason: string) => void;
  readonly onDialled: (target: DialTarget, outcome: DialOutcome) => void;
}

interface Entry {
  readonly key: string;
  member: MemberId | undefined;
  addresses: readonly Multiaddr[];
  /** Where the addresses came from: a member record, the user, or mDNS. */
  readonly source: 'record' | 'person' | 'mdns';
  failures: number;
  nextAtMs: number;
  dialling: boolean;
  /** New addresses arrived during the current dial. */
  hasNewAddresses: boolean;
  /** The address of the last successful connection, which is tried first. */
  lastGoodAddress: string | undefined;
}

/** The priority of peers found only by mDNS. */
const LAST = 2;

export class Dialler {
  readonly #init: DiallerInit;
  readonly #addressBook = new Map<string, Entry>();
  #dialling = 0;
  #memberHosts: ReadonlySet<string> | undefined;

  constructor(init: DiallerInit) {
    this.#init = init;
  }

  /** Adds the addresses from a member's record. New ones are dialled immediately. */
  introduce(member: MemberId, addresses: readonly string[]): void {
    if (member === this.#init.self) return;
    this.#note(member, member, memberMultiaddrs(member, addresses), 'record');
    this.#memberHosts = undefined;
  }

  /** A member's known addresses. Empty for non-members. */
  knownAddressesOf(member: MemberId): readonly string[] {
    const known = this.#init.isMember(member) ? this.#addressBook.get(member) : undefined;
    return known === undefined ? [] : this.#addressesFor(known).map(String);
  }

  /** The hosts listed in member records. */
  get memberHosts(): ReadonlySet<string> {
    this.#memberHosts ??= this.#hostsOfMembers();
    return this.#memberHosts;
  }

  /** Adds an address entered by the user. Returns false if it is not a multiaddr. */
  addManual(text: string): boolean {
    const address = parseAddress(text);
    if (address === undefined) return false;
    const member = memberOf(address);
    if (member !== this.#init.self) this.#note(byHand(text), member, [address], 'person');
    return true;
  }

  /**
   * Dials a user-entered address now, ignoring the backoff.
   * @returns The peer that answered.
   */
  async tryNow(text: string): Promise<MemberId> {
    if (!this.addManual(text)) throw new NoAddressError('The address is invalid.');
    const entry = this.#addressBook.get(byHand(text));
    if (entry === undefined) throw new SelfError('This is the address of this device.');
    return this.#attempt(entry);
  }

  /** Stops dialling a user-entered address. */
  forget(text: string): void {
    this.#addressBook.delete(byHand(text));
  }

  /** Adds a peer that mDNS found under the team's tag. */
  discovered(member: MemberId, addresses: readonly string[]): void {
    if (member === this.#init.self) return;
    this.#note(byMdns(member), member, memberMultiaddrs(member, addresses), 'mdns');
  }

  mayDial(member: MemberId): boolean {
    if (this.#init.isMember(member)) return true;
    return [...this.#addressBook.values()].some((entry) => entry.source !== 'record' && entry.member === member);
  }

  /** @param address The connection's remote address. */
  connected(member: MemberId, address: string): void {
    for (const entry of this.#addressBook.values())
      if (entry.member === member) Object.assign(entry, { failures: 0, lastGoodAddress: address });
  }

  disconnected(member: MemberId): void {
    for (const entry of this.#addressBook.values()) {
      if (entry.member === member) this.#schedule(entry);
    }
  }

  /** Dials the unconnected members at once, because a new way to them has opened. */
  retryMembers(): void {
    for (const entry of this.#addressBook.values())
      if (entry.source === 'record' && !this.#init.isConnected(entry.key)) this.#renew(entry);
  }

  tick(): void {
    const nowMs = this.#init.nowMs();
    const dialling = { all: this.#dialling, found: this.#found().filter((entry) => entry.dialling).length };
    const waiting = [...this.#addressBook.values()].filter((entry) => !entry.dialling && this.#wanted(entry));
    // An entry that is due but has to wait for another dial gets its tick when that dial ends.
    for (const { nextAtMs } of waiting) if (nextAtMs > nowMs) this.#init.requestTick(nextAtMs - nowMs);
    const due = waiting.filter(({ nextAtMs }) => nowMs >= nextAtMs);
    const busy = new Set(
      [...this.#addressBook.values()].flatMap(({ dialling: isBusy, member }) =>
        isBusy && member !== undefined ? [member] : [],
      ),
    );
    for (const entry of due.toSorted(
      (one, other) => this.#priority(one) - this.#priority(other) || one.nextAtMs - other.nextAtMs,
    )) {
      if (dialling.all >= DIALS_AT_ONCE_MAX) return;
      // A member's record and mDNS addresses are dialled in a single attempt.
      if (entry.member !== undefined && busy.has(entry.member)) continue;
      if (entry.member !== undefined) busy.add(entry.member);
      if (this.#priority(entry) === LAST) {
        if (dialling.found >= DIALS_OF_FOUND_MAX) return;
        dialling.found += 1;
      }
      dialling.all += 1;
      this.#attempt(entry).catch(() => undefined);
    }
  }

  /** Dial priority: members, then user-entered addresses, then mDNS results, which anyone can flood. */
  #priority({ source, member }: Entry): number {
    if (member !== undefined && this.#init.isMember(member)) return 0;
    return source === 'mdns' ? LAST : 1;
  }

  /** Peers found by mDNS that are not known to be members. */
  #found(): readonly Entry[] {
    return [...this.#addressBook.values()].filter((entry) => this.#priority(entry) === LAST);
  }

  #hostsOfMembers(): ReadonlySet<string> {
    const ofRecords = [...this.#addressBook.values()].filter(
      ({ key, member }) => key === member && this.#init.isMember(key),
    );
    return new Set(ofRecords.flatMap(({ addresses }) => addresses.map(hostOf)));
  }

  #wanted(entry: Entry): boolean {
    if (entry.member === undefined) return true;
    const isServed = this.#init.isConnected(entry.member) && !this.#init.isRelayed(entry.member);
    return !isServed && (entry.source !== 'record' || this.#init.isMember(entry.member));
  }

  #note(key: string, member: MemberId | undefined, addresses: readonly Multiaddr[], source: Entry['source']): void {
    const known = this.#addressBook.get(key);
    const texts = new Set(known?.addresses.map(String));
    if (known !== undefined) {
      const hasNewAddress = addresses.some((address) => !texts.has(address.toString()));
      known.addresses = addresses;
      if (hasNewAddress) this.#renew(known);
      return;
    }
    if (this.#addressBook.size >= PEER_BOOK_MAX && !this.#evictOne(source)) return;
    this.#addressBook.set(key, {
      key,
      member,
      addresses,
      source,
      failures: 0,
      nextAtMs: 0,
      dialling: false,
      hasNewAddresses: false,
      lastGoodAddress: undefined,
    });
    this.#init.requestTick();
  }

  /**
   * Evicts one non-member: mDNS results first, user-entered addresses last. An mDNS result never evicts a user-entered
   * address.
   */
  #evictOne(incoming: Entry['source']): boolean {
    const order = incoming === 'mdns' ? (['mdns', 'record'] as const) : (['mdns', 'record', 'person'] as const);
    for (const source of order) {
      for (const [key, entry] of this.#addressBook) {
        if (entry.source !== source || entry.dialling || entry.member === undefined) continue;
        if (this.#priority(entry) > 0) return this.#addressBook.delete(key);
      }
    }
    return false;
  }

  /**
   * Orders addresses: last successful, then from the record, then from mDNS. A user-entered address is dialled alone.
   */
  #addressesFor({ member, addresses, source, lastGoodAddress }: Entry): readonly Multiaddr[] {
    if (member === undefined || source === 'person') return addresses;
    const known = [member, byMdns(member)].flatMap((key) => this.#addressBook.get(key)?.addresses ?? []);
    const byText = new Map(known.map((address) => [address.toString(), address]));
    const last = lastGoodAddress === undefined ? undefined : byText.get(lastGoodAddress);
    return last === undefined
      ? [...byText.values()]
      : [last, ...[...byText.values()].filter((address) => address !== last)];
  }

  async #attempt(entry: Entry): Promise<MemberId> {
    entry.dialling = true;
    this.#dialling += 1;
    // Count the failure now and let `connected` clear it, so that a peer that accepts the dial but refuses admission
    // also causes backoff.
    entry.failures += 1;
    const addresses = this.#addressesFor(entry);
    try {
      const member = await this.#init.dial(entry.member, addresses, entry.source === 'person');
      if (member === this.#init.self) throw new SelfError('This is the address of this device.');
      entry.member = member;
      this.#init.onDialled(targetOf(entry, addresses), this.#init.isConnected(member) ? 'reached' : 'knocking');
      return member;
    } catch (error) {
      this.#init.onDialled(targetOf(entry, addresses), classifyDialFailure(error));
      if (entry.member !== undefined && !this.#init.isRelayed(entry.member))
        this.#init.onFailed(entry.member, reasonOf(error));
      throw error;
    } finally {
      entry.dialling = false;
      this.#dialling -= 1;
      if (entry.hasNewAddresses) this.#renew(entry);
      else this.#schedule(entry);
    }
  }

  /** Resets the backoff, since earlier failures do not apply to new addresses. */
  #renew(entry: Entry): void {
    entry.hasNewAddresses = entry.dialling;
    entry.failures = 0;
    entry.nextAtMs = this.#init.nowMs();
    this.#init.requestTick();
  }

  #schedule(entry: Entry): void {
    const doublings = Math.max(0, Math.min(entry.failures - 1, 10));
    const waitMs = Math.min(DIAL_BACKOFF_MIN_MS * 2 ** doublings, DIAL_BACKOFF_MAX_MS);
    entry.nextAtMs = this.#init.nowMs() + waitMs * (0.5 + Math.random() / 2);
    this.#init.requestTick();
  }
}

function byMdns(member: MemberId): string {
  return `found ${member}`;
}

/** The address book key of a user-entered address. */
export function byHand(text: string): string {
  return `by hand ${text}`;
}

function targetOf({ key, member, source }: Entry, addresses: readonly Multiaddr[]): DialTarget {
  return { key, member, addresses: addresses.map(String), byHand: source === 'person' };
}
