/**
 * Discovers nearby members that accept pairing. They advertise their team, user and addresses under an mDNS service
 * name shared by all teams. Anyone on the network can forge this, so users confirm by comparing words
 * (`pairing/pairing.ts`).
 */
import { PERSON_BYTES_MAX, TEAM_NAME_BYTES_MAX } from '../../bounds.ts';
import type { MemberId } from '../../types.ts';
import type { NetLog } from '../log.ts';
import { Mdns } from './mdns.ts';

const SERVICE = '_ringleaf-join._udp.local';
const TEAM = 'team=';
const PERSON = 'person=';
/** Short, because a user is watching the list. */
const QUERY_EVERY_MS = 3_000;
/** A member that misses three queries is assumed to have stopped pairing. */
const EXPIRY_MS = 3 * QUERY_EVERY_MS + 1_000;
/** Further nearby teams are not listed. */
const NEIGHBOURS_MAX = 32;

export interface Offer {
  readonly team: string;
  /** The device's user name. Empty if not set. */
  readonly person: string;
}

export interface Neighbour extends Offer {
  readonly member: MemberId;
  readonly addresses: readonly string[];
}

/** Advertises that this member accepts pairing, until stopped. */
export function advertisePairing(
  { team, person }: Offer,
  addresses: () => readonly string[],
  log: NetLog,
): Pick<Mdns, 'stop'> {
  const texts = [TEAM + team, ...(person === '' ? [] : [PERSON + person])];
  return new Mdns({ service: SERVICE, log, addresses, texts, onFound: () => undefined });
}

export class PairingDiscovery {
  readonly #mdns: Mdns;
  readonly #found = new Map<MemberId, { readonly neighbour: Neighbour; readonly atMs: number }>();

  constructor(log: NetLog) {
    this.#mdns = new Mdns({
      service: SERVICE,
      log,
      queryEveryMs: QUERY_EVERY_MS,
      addresses: () => [],
      onFound: (member, addresses, texts) => this.#record({ member, addresses, ...offerOf(texts) }),
    });
  }

  /** The recently seen members, in order of discovery. */
  get all(): readonly Neighbour[] {
    this.#forget();
    return [...this.#found.values()].map(({ neighbour }) => neighbour);
  }

  stop(): void {
    this.#mdns.stop();
  }

  /** When the list is full, new members are ignored. */
  #record(neighbour: Neighbour): void {
    this.#forget();
    if (neighbour.team === '' || (this.#found.size >= NEIGHBOURS_MAX && !this.#found.has(neighbour.member))) return;
    this.#found.set(neighbour.member, { neighbour, atMs: performance.now() });
  }

  #forget(): void {
    const oldestMs = performance.now() - EXPIRY_MS;
    for (const [member, { atMs }] of this.#found) if (atMs < oldestMs) this.#found.delete(member);
  }
}

function offerOf(texts: readonly string[]): Offer {
  const valueOf = (name: string, bytesMax: number): string => {
    const value =
      texts
        .find((text) => text.startsWith(name))
        ?.slice(name.length)
        .trim() ?? '';
    return Buffer.byteLength(value) <= bytesMax ? value : '';
  };
  return { team: valueOf(TEAM, TEAM_NAME_BYTES_MAX), person: valueOf(PERSON, PERSON_BYTES_MAX) };
}
