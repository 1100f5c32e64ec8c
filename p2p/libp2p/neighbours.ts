/**
 * Members nearby that let somebody in, as they say it by mDNS under a name that all teams share: their
 * team, the person, and how to reach them. Anybody in the network can say anything, so it is believed of
 * nobody: people compare words (`pairing/pairing.ts`).
 */
import { PERSON_BYTES_MAX, TEAM_NAME_BYTES_MAX } from '../bounds.ts';
import type { MemberId } from '../types.ts';
import type { NetLog } from './log.ts';
import { Mdns } from './mdns.ts';

const SERVICE = '_ringleaf-join._udp.local';
const TEAM = 'team=';
const PERSON = 'person=';
/** Somebody looks at the list, and waits for it to fill. */
const ASK_EVERY_MS = 3_000;
/** Three questions without an answer: the door is shut. */
const HEARD_FOR_MS = 3 * ASK_EVERY_MS + 1_000;
const NEIGHBOURS_MAX = 32;

export interface Offer {
  readonly team: string;
  /** Empty: nobody has said who works there. */
  readonly person: string;
}

export interface Neighbour extends Offer {
  readonly member: MemberId;
  readonly addresses: readonly string[];
}

/** Tells who lets somebody in, until it is stopped. */
export function announce({ team, person }: Offer, addresses: () => readonly string[], log: NetLog): Pick<Mdns, 'stop'> {
  const texts = [TEAM + team, ...(person === '' ? [] : [PERSON + person])];
  return new Mdns({ service: SERVICE, log, addresses, texts, onFound: () => undefined });
}

export class NeighbourSearch {
  readonly #mdns: Mdns;
  readonly #found = new Map<MemberId, { readonly neighbour: Neighbour; readonly atMs: number }>();

  constructor(log: NetLog) {
    this.#mdns = new Mdns({
      service: SERVICE,
      log,
      askEveryMs: ASK_EVERY_MS,
      addresses: () => [],
      onFound: (member, addresses, texts) => this.#hear({ member, addresses, ...offerOf(texts) }),
    });
  }

  /** Those that were heard a moment ago, the first one first. */
  get all(): readonly Neighbour[] {
    this.#forget();
    return [...this.#found.values()].map(({ neighbour }) => neighbour);
  }

  stop(): void {
    this.#mdns.stop();
  }

  /** When there is no more room, those that are there stay. */
  #hear(neighbour: Neighbour): void {
    this.#forget();
    if (neighbour.team === '' || (this.#found.size >= NEIGHBOURS_MAX && !this.#found.has(neighbour.member))) return;
    this.#found.set(neighbour.member, { neighbour, atMs: performance.now() });
  }

  #forget(): void {
    const oldestMs = performance.now() - HEARD_FOR_MS;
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
