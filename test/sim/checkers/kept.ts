/**
 * I5 for version history: every earlier version of an acknowledged write is on some disk at the end, even if its first
 * holders left, or handed the key off and dropped it.
 */
import { dotName } from '../../../p2p/causality/dot.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { isRepeated, lastingDots, type History, type WriteRecord } from './history.ts';
import type { Simulator } from '../world/simulator.ts';
import { versionName } from './version-name.ts';
import { showsWrite, type Shown } from './shown.ts';

const DAY_MS = 86_400_000;

/**
 * Describes a version that no member has, or returns `undefined`. Skips rows that disks lost.
 */
export function findForgotten(sim: Simulator, history: History, shown: Shown): string | undefined {
  if (!history.knowsAll || sim.hadClones) return undefined;
  for (const ref of history.keys.values()) {
    const earlier = earlierOf(history, shown, ref).filter(
      ({ dots }) => ![...dots.values()].every(({ dot }) => sim.lostVersions.has(versionName(ref.id, dot))),
    );
    const [settings, ...others] = history.settings.get(ref.bucket) ?? [];
    // Skip the key if a clock jumped far enough for its versions to expire.
    if (
      settings !== undefined &&
      [...sim.members.values()].some(({ strayedMs }) => strayedMs >= (settings.historyDays * DAY_MS) / 2)
    )
      continue;
    if (
      others.length > 0 ||
      settings?.resolution !== 'siblings' ||
      settings.historyVersions < history.effective(ref).length
    )
      continue;
    const kept = new Set(
      sim
        .running()
        .flatMap(({ disk }) => disk.versionsOf(ref.id).map(({ dot }) => history.writeOf(ref, dotName(dot)).id)),
    );
    const lost = earlier.find(({ id }) => !kept.has(id));
    if (lost !== undefined) return `no disk has ${lost.id}, an earlier version of ${ref.key}`;
  }
  return undefined;
}

function earlierOf(history: History, shown: Shown, ref: KeyRef): readonly WriteRecord[] {
  return history.effective(ref).filter((write) => {
    if (write.value === undefined || !write.isAcknowledged || isRepeated(write) || showsWrite(shown, write))
      return false;
    // Collecting a tombstone also removes the key's earlier versions.
    return !lastingDots(write.dots).some(({ dot }) => history.isReplacedByCollected(ref, dot));
  });
}
