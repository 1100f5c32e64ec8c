/** Converts a mirror's ledger of format 1, which did not record whether the mirror or a program had written a file. */
import { asLastChanged } from '../../p2p/index.ts';
import { isLockFile } from '../base/disk/lock-names.ts';
import { unlessUnreachable } from '../base/engine/outcomes.ts';
import { hashOfBytes } from '../base/formats/content-hash.ts';
import { databaseNameOf } from '../exchange/mirror/databases/side-files.ts';
import type { Entry } from '../exchange/mirror/ledger.ts';
import { MIRROR_FORMAT } from '../exchange/mirror/settings.ts';
import { isVersion } from '../exchange/mirror/versions.ts';
import type { Workspace } from '../exchange/mirror/workspace.ts';

/** Only locks and side files need the answer. In doubt a program has written them, so that they protect their file. */
export async function migrateLedger({ bucket, ledger, team, changed }: Workspace): Promise<void> {
  if (ledger.settings.format === MIRROR_FORMAT) return;
  const set: Entry[] = [];
  let isComplete = true;
  for (const entry of ledger.entries) {
    const { path, key, base, role } = entry;
    if (entry.isFetched || (!isLockFile(path) && databaseNameOf(key) === undefined)) continue;
    const history = await unlessUnreachable(team.moves.keys.history({ bucket, key }));
    if (history === undefined || (history.siblings.length === 0 && history.away !== undefined)) {
      isComplete = false;
      continue;
    }
    const writers = [...history.siblings, ...history.versions]
      .filter((one) => isVersion(one) && hashOfBytes(one.value) === base)
      .map((one) => asLastChanged(one).writtenBy);
    if (role === 'copy' || (writers.length > 0 && writers.every((writer) => writer !== team.moves.self)))
      set.push({ ...entry, isFetched: true });
    changed.add(key);
  }
  await ledger.commit({ set, ...(isComplete && { settings: { ...ledger.settings, format: MIRROR_FORMAT } }) });
}
