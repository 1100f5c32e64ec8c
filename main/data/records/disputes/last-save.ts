/** Finds the siblings that descend from a device's last save. Actors do not name devices, so this needs the history. */
import { asLastChanged, covers, type ReadSibling } from '../../../../p2p/index.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { openKeys } from '../../../base/engine/keys.ts';
import { execute, unlessRefused } from '../../../base/engine/outcomes.ts';
import { withTimeLimit } from '../../../base/engine/time-limit.ts';
import { dotOf, isCopiedFrom } from '../../../base/formats/versions.ts';
import type { KeyName, SavedBy } from '../../../contract/index.ts';
import { isSameKey } from '../../../shared/same-key.ts';
import { loadHistoryTrail } from '../../moves/index.ts';

/** Somebody is waiting for the note to open. */
const HISTORY_TIMEOUT_MS = 1_000;

type Version = ReadSibling & { readonly at?: KeyName };

/** @returns the siblings' dots. Empty if no known save tells the siblings apart. */
export async function findLastSave(
  engine: Engine,
  name: KeyName,
  siblings: readonly ReadSibling[],
  { member, known }: SavedBy,
): Promise<readonly string[]> {
  const earlier = (await unlessRefused(readVersions(engine, name))) ?? [];
  const lines = siblings.map((sibling) => ({ ...sibling, ancestors: ancestorsOf(sibling, earlier, name) }));
  const saves = [...siblings, ...earlier]
    .filter((version) => version.origin !== 'merged' && asLastChanged(version).writtenBy === member)
    .map((version) => ({
      atMs: asLastChanged(version).writtenAt,
      heirs: lines.filter(({ ancestors }) => ancestors.has(version)),
    }));
  if (known !== undefined)
    saves.push({ atMs: known.atMs, heirs: lines.filter(({ past }) => covers(past, dotOf(known.dot))) });
  const [last, ...others] = saves
    .filter(({ heirs }) => heirs.length > 0 && heirs.length < siblings.length)
    .toSorted((a, b) => b.atMs - a.atMs)
    .map(({ heirs }) => heirs.map(({ dot }) => dot));
  // Time only chooses among branches. Within a branch, the later save has fewer heirs.
  return others.reduce((best, dots) => (dots.every((dot) => best.includes(dot)) ? dots : best), last ?? []);
}

async function readVersions(engine: Engine, name: KeyName): Promise<readonly Version[]> {
  const limited = withTimeLimit(engine, { timeoutMs: HISTORY_TIMEOUT_MS });
  const history = await execute(limited, { kind: 'history', ...name, r: 'one', withOlder: true }, 'history');
  const { versions } = await loadHistoryTrail(openKeys(limited), name, history);
  return versions.filter(({ otherRecord }) => otherRecord !== true);
}

/** Includes the sibling. A context covers only one key's versions, so a move's copy is matched to its source. */
function ancestorsOf(sibling: Version, versions: readonly Version[], name: KeyName): ReadonlySet<Version> {
  const found = new Set([sibling]);
  for (const later of found) {
    for (const one of versions.filter((version) => !found.has(version))) {
      const isAncestor = isSameKey(one.at ?? name, later.at ?? name)
        ? covers(later.past, dotOf(one.dot))
        : isCopiedFrom(later, one);
      if (isAncestor) found.add(one);
    }
  }
  return found;
}
