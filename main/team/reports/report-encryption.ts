import type { Probed } from '../../base/encryption/probe.ts';
import { toIso } from '../../base/engine/outcomes.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { repeat } from '../../base/runtime/work-queue.ts';
import type { DeviceReports } from './device-reports.ts';

const PROBES = { firstMs: 2_000, restMs: 3_600_000, failure: 'The encryption of the disk could not be checked.' };

/** Publishes the first result after each start, and then only changes, so that an idle device sends nothing. */
export function reportEncryption(scope: Scope, reports: DeviceReports, probe: () => Promise<Probed>): void {
  let published: Probed['state'] | undefined;
  repeat(scope, PROBES, async () => {
    const probed = await probe();
    if (scope.signal.aborted || probed.state === published) return;
    reports.publish({ encryption: { ...probed, at: toIso(scope.clock.wallMs()) } });
    published = probed.state;
  });
}
