/** Finds what the logged writes to a row changed. The log holds no values, so they come from the row's history. */
import type { Api, KeyName, Sibling } from '../../../main/contract/index.ts';
import { isEmptyValue } from '../../../main/shared/fields/column-types.ts';
import { canonical } from '../../../main/shared/merge/json-value.ts';
import { readHistory, readKey } from '../../../main/shared/reads.ts';
import type { Saves } from '../../status/diagnostics/activity-lines.ts';
import { recordSaves, type SavedField } from '../../workspace/history/record-saves.ts';

export interface RowChanges {
  /** Where the row is now. */
  readonly name: KeyName;
  readonly fields: readonly SavedField[];
}

/** A deleted row has no changes, nor has a save whose predecessor is no longer kept. */
export async function readRowChanges(
  api: Pick<Api, 'get' | 'history'>,
  logged: KeyName,
  saves: Saves,
): Promise<RowChanges> {
  const first = await readKey(api, logged, { here: true });
  const name = first.movedTo?.bucket === logged.bucket ? first.movedTo : logged;
  const { siblings } = name === logged ? first : await readKey(api, name, { here: true });
  if (!siblings.some(({ contentType }) => /[/+]json\b/i.test(contentType))) return { name, fields: [] };
  const { current = [], versions } = await readHistory(api, name, { parents: true });
  const all = [...current, ...versions].filter(({ otherRecord }) => otherRecord !== true);
  return { name, fields: saves.isMerge === true ? mergeResult(all, saves) : netChanges(all, saves) };
}

/** The fields that a merge decided or changed. */
function mergeResult(versions: readonly Sibling[], { by, until }: Saves): readonly SavedField[] {
  const merge = versions.find(({ writtenBy, writtenAt }) => writtenBy === by && writtenAt === until);
  const save = recordSaves(versions).get(merge?.dot ?? '');
  // Without all merged versions, only the result is certain.
  return save?.spansSeveralSaves === true
    ? save.fields.map((field) => ({ ...field, isMerged: true }))
    : (save?.fields ?? []);
}

/** Gives each field its value before the first of the saves, and after the last. */
function netChanges(versions: readonly Sibling[], { by, until, count }: Saves): readonly SavedField[] {
  const own = versions.filter(({ writtenBy, origin }) => writtenBy === by && origin === undefined);
  const last = own.findIndex(({ writtenAt }) => writtenAt === until);
  const byDot = recordSaves(versions);
  const changes = new Map<string, SavedField>();
  /** The fields that somebody else changed between two of the saves. */
  const interrupted = new Set<string>();
  for (const { dot } of last < 0 ? [] : own.slice(last, last + count)) {
    const save = byDot.get(dot);
    if (save === undefined || save.spansSeveralSaves) break;
    for (const change of save.fields.filter(({ isMerged }) => isMerged !== true)) {
      const later = changes.get(change.path);
      if (later !== undefined && textOf(later.before) !== textOf(change.after)) interrupted.add(change.path);
      if (!interrupted.has(change.path)) changes.set(change.path, { ...(later ?? change), before: change.before });
    }
  }
  return [...changes.values()].filter(({ before, after }) => textOf(before) !== textOf(after));
}

function textOf(value: SavedField['after']): string {
  return isEmptyValue(value) ? '' : canonical(value ?? null);
}
