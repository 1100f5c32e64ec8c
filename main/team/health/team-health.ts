/** Finds what is slow or stuck on this device and its teammates. Only a hung disk affects what the member does. */
import type { MemberId, Store } from '../../../p2p/index.ts';
import type { MemberSnapshot } from '../../base/engine/engine.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import type { DialFact, NetworkFacts, SlowLink } from '../../contract/status/doctor-facts.ts';
import type { Symptom } from '../../contract/index.ts';
import type { TeamNetwork } from '../network.ts';
import type { DeviceReports } from '../reports/device-reports.ts';
import { type DiskState, DiskWatch, HUNG_INTERVALS } from './disk-watch.ts';
import { LinkWatch } from './link-watch.ts';

export interface HealthInit {
  readonly self: MemberId;
  readonly store: Pick<Store, 'writeProgress'>;
  readonly network: Pick<TeamNetwork, 'host'>;
  readonly reports: Pick<DeviceReports, 'of' | 'publish'>;
}

/** No event reports a hung disk or a slow link, so both are sampled. */
export const SAMPLE_MS = 2_000;
export const HUNG_MS = HUNG_INTERVALS * SAMPLE_MS;
/** The event loop counts as busy if a timer and the turn after it are this late. */
const LAG_MS = 250;
/** A link is slow if several round trips in a row take at least this long. */
const SLOW_ROUND_TRIP_MS = 500;

export class TeamHealth {
  readonly #init: HealthInit;
  readonly #disk: DiskWatch;
  readonly #links = new LinkWatch();

  constructor(scope: Scope, init: HealthInit) {
    this.#init = init;
    this.#disk = new DiskWatch(() => init.store.writeProgress());
    const { clock, signal } = scope;
    let lastMs = clock.nowMs();
    scope.every(SAMPLE_MS, () => {
      const sinceMs = lastMs;
      lastMs = clock.nowMs();
      // Timers run before I/O callbacks, so a write may have ended unnoticed until the next turn.
      setImmediate(() => signal.aborted || this.#sample(clock.nowMs() - sinceMs));
    });
  }

  /** `undefined` while this device's disk keeps up. */
  get disk(): DiskState | undefined {
    return this.#disk.state;
  }

  /** The evidence that the link to a member is slow, if there is any. */
  slowLinkTo({ record, minRoundTripMs = 0 }: MemberSnapshot): SlowLink | undefined {
    const bytesPerSecond = this.#links.slowBytesPerSecond(record.member);
    const isDelayed = minRoundTripMs >= SLOW_ROUND_TRIP_MS;
    if (!isDelayed && bytesPerSecond === undefined) return undefined;
    return { roundTripMs: isDelayed ? Math.round(minRoundTripMs) : null, bytesPerSecond: bytesPerSecond ?? null };
  }

  symptomsOf(snapshot: MemberSnapshot): readonly Symptom[] {
    const { self, network, reports } = this.#init;
    const { member, status } = snapshot.record;
    if (status === 'left' || status === 'removed') return [];
    const link = this.slowLinkTo(snapshot) === undefined ? [] : (['link-slow'] as const);
    // The last report of an offline device may be outdated.
    if (snapshot.liveness !== 'alive')
      return lastDialTo(network.host?.seen() ?? { dials: [] }, member)?.outcome === 'silent' ? ['silent'] : link;
    const disk = member === self ? this.disk : reports.of(member).disk;
    return disk === undefined ? link : [`disk-${disk}`, ...link];
  }

  #sample(elapsedMs: number): void {
    const { self, network, reports } = this.#init;
    const isLagging = elapsedMs > SAMPLE_MS + LAG_MS;
    this.#disk.sample(isLagging);
    this.#links.sample(network.host?.connections() ?? [], elapsedMs, isLagging);
    // A report is sent before it is stored. This also corrects one from before a restart.
    const { disk } = this;
    if (reports.of(self).disk !== disk) reports.publish({ disk });
  }
}

export function lastDialTo({ dials }: Pick<NetworkFacts, 'dials'>, member: MemberId): DialFact | undefined {
  return dials.filter((dial) => dial.member === member).toSorted((a, b) => a.agoMs - b.agoMs)[0];
}
