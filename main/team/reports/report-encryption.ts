import type { Probed } from '../../base/encryption/probe.ts';
import { toIso } from '../../base/engine/outcomes.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { repeat } from '../../base/runtime/work-queue.ts';
import type { DeviceReports } from './device-reports.ts';

const PROBES = { firstMs: 2_000, restMs: 3_600_000, failure: 'The encryption of the disk could not be checked.' };

/** Publishes the first result after each start, and then only changes, so that an idle device sends nothing. */
export function reportEncryption(scope: Scope, reports: DeviceReports, probe: () => Promise<Probed>): void {
  const isEncrypted = scope.files.key !== undefined;
  const publish = ({ state, system }: Probed): void =>
    reports.publish({
      encryption: { state, system, at: toIso(scope.clock.wallMs()), ...(isEncrypted && { dataFolder: 'on' }) },
    });
  // A conversion restarts the session. Its result does not wait for the probe, which can take half a minute.
  if ((reports.ownEncryption.dataFolder === 'on') !== isEncrypted) publish(reports.ownEncryption);
  let published: Probed['state'] | undefined;
  repeat(scope, PROBES, async () => {
    const probed = await probe();
    if (scope.signal.aborted || probed.state === published) return;
    publish(probed);
    published = probed.state;
  });
}
