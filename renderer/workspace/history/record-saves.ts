/** Computes which fields each save of a record changed, compared with the versions that its author saw. */
import type { Sibling } from '../../../main/contract/index.ts';
import { canonical } from '../../../main/shared/merge/json-value.ts';
import { compareWithCurrent } from './compare.ts';
import type { FieldChange, FieldDiff } from './field-diff.ts';

export interface SavedField extends FieldChange {
  /** The author saw several values, and `after` is the result of their merge. `before` is only one of them. */
  readonly isMerged?: true;
}

export interface RecordSave extends FieldDiff {
  readonly fields: readonly SavedField[];
  /** True if the version that the author saw is no longer kept, so the diff spans several saves. */
  readonly spansSeveralSaves: boolean;
  /** The author made one edit to several versions of a conflict, and another entry lists it. */
  readonly isRepeat?: true;
}

/**
 * Returns the changes by dot. Texts, files and versions without a kept ancestor have no entry.
 * @param versions The current and the earlier versions, newest first, with their `parents`.
 */
export function recordSaves(versions: readonly Sibling[]): ReadonlyMap<string, RecordSave> {
  const live = new Map(versions.filter(({ deleted }) => !deleted).map((version) => [version.dot, version]));
  const saves = new Map<string, RecordSave>();
  /** The versions that got each edit when it was last made. */
  const edits = new Map<string, readonly Sibling[]>();
  // An edit goes first to the sibling whose value its author saw.
  for (const version of [...live.values()].sort(byTime)) {
    // Such a write only gives one sibling the changes of another.
    if (version.origin === 'merged' && version.parents?.length === 1) continue;
    const diffs = (version.parents ?? [])
      .flatMap((dot) => live.get(dot) ?? [])
      .map((parent) => {
        const { difference } = compareWithCurrent(parent, version);
        return difference.kind === 'fields' ? difference : { fields: [], cut: 0 };
      });
    const fields = joinFields(diffs);
    const cut = Math.max(0, ...diffs.map((diff) => diff.cut));
    if (fields.length === 0) continue;
    const changes = fields.map(({ path, after }) => [path, textOf(after)]);
    const edit = JSON.stringify([version.writtenBy, version.at, changes]);
    const twins = edits.get(edit) ?? [];
    const isRepeat = twins.length > 0 && twins.every((twin) => areSiblings(version, twin, live));
    edits.set(edit, isRepeat ? [...twins, version] : [version]);
    saves.set(version.dot, {
      fields,
      cut,
      spansSeveralSaves: version.skipsVersions === true,
      ...(isRepeat && { isRepeat }),
    });
  }
  return new Map(
    [...live.keys()].flatMap((dot) => {
      const save = saves.get(dot);
      return save === undefined ? [] : [[dot, save]];
    }),
  );
}

export interface CurrentSaves {
  /** By dot, the saves of the versions that the read shows under their writer. */
  readonly own: ReadonlyMap<string, RecordSave>;
  /** The other saves, each with its version as it was written. */
  readonly later: readonly { readonly version: Sibling; readonly save: RecordSave }[];
}

/**
 * After an edit in a conflict, a read still names the authors of the disputed values, who have not made that edit.
 * @param shown The siblings of a read.
 * @param written The same versions in a history.
 */
export function currentSaves(
  shown: readonly Sibling[],
  written: readonly Sibling[],
  saves: ReadonlyMap<string, RecordSave>,
): CurrentSaves {
  const saved = written.flatMap((version) => {
    const save = saves.get(version.dot);
    return save === undefined ? [] : { version, save };
  });
  const isOwn = ({ dot, writtenBy, writtenAt }: Sibling): boolean =>
    shown.some((one) => one.dot === dot && one.writtenBy === writtenBy && one.writtenAt === writtenAt);
  return {
    own: new Map(saved.filter(({ version }) => isOwn(version)).map(({ version, save }) => [version.dot, save])),
    later: saved.filter(({ version, save }) => !isOwn(version) && version.origin !== 'merged' && !save.isRepeat),
  };
}

/** A device numbers its writes, which orders those of one millisecond. */
function byTime(a: Sibling, b: Sibling): number {
  return a.writtenAt.localeCompare(b.writtenAt) || a.dot.localeCompare(b.dot, 'en', { numeric: true });
}

/** Whether both versions have a common ancestor, and neither descends from the other. */
function areSiblings(a: Sibling, b: Sibling, live: ReadonlyMap<string, Sibling>): boolean {
  const ancestorsOf = ({ parents }: Sibling): ReadonlySet<string> => {
    const found = new Set(parents);
    for (const dot of found) for (const parent of live.get(dot)?.parents ?? []) found.add(parent);
    return found;
  };
  const [ofA, ofB] = [ancestorsOf(a), ancestorsOf(b)];
  return !ofA.has(b.dot) && !ofB.has(a.dot) && !ofA.isDisjointFrom(ofB);
}

function textOf(value: FieldChange['before']): string {
  return value === undefined ? '' : canonical(value);
}

/** A field in which all parents agree is an ordinary change. */
function joinFields(diffs: readonly FieldDiff[]): readonly SavedField[] {
  if (diffs.length < 2) return diffs[0]?.fields ?? [];
  const all = diffs.flatMap(({ fields }) => fields);
  // The order of the parents must not show.
  const paths = [...new Set(all.map(({ path }) => path))].sort();
  return paths.flatMap((path) => {
    const [first, ...others] = all.filter((change) => change.path === path);
    if (first === undefined) return [];
    const isAgreed =
      others.length === diffs.length - 1 && others.every((one) => textOf(one.before) === textOf(first.before));
    return isAgreed ? first : { ...first, isMerged: true };
  });
}
