/** Finds the versions that each version's writer had seen. */
import { covers, type EarlierVersion, hasKnownParents } from '../../../p2p/index.ts';
import type { Sibling } from '../../contract/index.ts';
import { dotOf } from '../../base/formats/versions.ts';
import { keyId } from '../../shared/same-key.ts';

type Version = EarlierVersion & Pick<Sibling, 'at' | 'otherRecord'>;

type WithParents = Version & { readonly parents: readonly string[]; readonly skipsVersions?: true };

/** Adds `parents` and `skipsVersions` to the current and the earlier versions of a history. */
export function listParents({
  siblings,
  versions,
}: Readonly<Record<'siblings' | 'versions', readonly Version[]>>): Record<
  'current' | 'versions',
  readonly WithParents[]
> {
  const all = withParents([...siblings, ...versions]);
  return { current: all.slice(0, siblings.length), versions: all.slice(siblings.length) };
}

function withParents(versions: readonly Version[]): readonly WithParents[] {
  return versions.map((version) => {
    // A move's copy continues the record from another key. What it has seen at this key is older, or another record.
    if (version.origin === 'moved') return { ...version, parents: [] };
    const ancestors = versions.filter((one) => placeOf(one) === placeOf(version) && hasSeen(version, one));
    let parents: readonly Version[] = [];
    for (const one of ancestors)
      if (!parents.some((parent) => hasSeen(parent, one)))
        parents = [...parents.filter((parent) => !hasSeen(one, parent)), one];
    const known = parents.flatMap((one) => dotsOf(one).map((dot) => ({ dot, seen: one.past })));
    const isWhole = hasKnownParents({ seen: version.past }, known);
    return { ...version, parents: parents.map(({ dot }) => dot), ...(!isWhole && { skipsVersions: true }) };
  });
}

/** A device numbers its writes across all keys, so a context says nothing about the versions of another key. */
function placeOf({ at, otherRecord }: Version): string {
  return otherRecord === true ? 'other' : at === undefined ? '' : keyId(at);
}

function hasSeen(later: Version, earlier: Version): boolean {
  return later !== earlier && dotsOf(earlier).some((dot) => covers(later.past, dot));
}

function dotsOf({ dot, attempts }: Version): NonNullable<Version['attempts']> {
  return attempts ?? [dotOf(dot)];
}
