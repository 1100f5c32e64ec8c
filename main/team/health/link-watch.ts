/**
 * Measures the rate of connections that have a backlog. Flow control keeps the round trips of a slow link short, so a
 * backlog that drains slowly may be its only sign. An idle link has no rate.
 */
import type { MemberId } from '../../../p2p/index.ts';
import type { RunningHost } from '../../base/engine/engine.ts';
import { sum } from '../../shared/sum.ts';

type LinkTraffic = Pick<ReturnType<RunningHost['connections']>[number], 'member' | 'admitted' | 'sent' | 'received'>;
type Flow = LinkTraffic['sent'][number];

/** 8 Mbit/s. */
const SLOW_BYTES_PER_MS = 1_000;
/** Smaller backlogs are ordinary messages that a sample has caught on their way. */
const BACKLOG_BYTES_MIN = 64 * 1024;
/** A link is slow if a backlog has outlasted `SLOW_INTERVALS` of the last `RECENT_INTERVALS`. */
const SLOW_INTERVALS = 3;
const RECENT_INTERVALS = 15;

/** One direction of a member's link. */
interface Direction {
  readonly last: Flow;
  /** The rate in bytes per ms of each recent interval that had a backlog. A fast interval clears the list. */
  readonly rates: readonly (number | undefined)[];
}

export class LinkWatch {
  #links = new Map<MemberId, Readonly<Record<'sent' | 'received', Direction>>>();

  /** The rate of the slower direction, or `undefined` unless the link is slow. */
  slowBytesPerSecond(member: MemberId): number | undefined {
    const rates = Object.values(this.#links.get(member) ?? {}).flatMap((direction) => slowRate(direction) ?? []);
    return rates.length === 0 ? undefined : Math.ceil(1_000 * Math.min(...rates));
  }

  /** @param isLagging This process was busy or suspended, so a low rate says nothing of the link. */
  sample(connections: readonly LinkTraffic[], elapsedMs: number, isLagging: boolean): void {
    const byMember = Map.groupBy(
      connections.filter(({ admitted }) => admitted),
      ({ member }) => member,
    );
    const before = this.#links;
    this.#links = new Map();
    for (const [member, own] of byMember) {
      const next = (way: 'sent' | 'received'): Direction => {
        const lanes = own.flatMap((connection) => connection[way]);
        const now = {
          bytes: sum(lanes.map(({ bytes }) => bytes)),
          backlogBytes: sum(lanes.map(({ backlogBytes }) => backlogBytes)),
        };
        const { last = now, rates = [] } = before.get(member)?.[way] ?? {};
        const rate = (now.bytes - last.bytes) / elapsedMs;
        // The count falls when a connection closes, and the next one may take another route.
        if (last === now || rate < 0 || rate >= SLOW_BYTES_PER_MS) return { last: now, rates: [] };
        const hadBacklog = !isLagging && Math.min(last.backlogBytes, now.backlogBytes) >= BACKLOG_BYTES_MIN;
        return { last: now, rates: [...rates, hadBacklog ? rate : undefined].slice(-RECENT_INTERVALS) };
      };
      this.#links.set(member, { sent: next('sent'), received: next('received') });
    }
  }
}

/** A backlog that does not move at all points to a stopped peer instead. */
function slowRate({ rates }: Direction): number | undefined {
  const measured = rates.filter((rate) => rate !== undefined);
  return measured.length >= SLOW_INTERVALS && sum(measured) > 0 ? sum(measured) / measured.length : undefined;
}
