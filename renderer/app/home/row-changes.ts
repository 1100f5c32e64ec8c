/** Finds what the logged writes to a row changed. The log holds no values, so they come from the row's history. */
import type { Api, KeyName, Sibling } from '../../../main/contract/index.ts';
import { isEmptyValue } from '../../../main/shared/fields/column-types.ts';
import { canonical } from '../../../main/shared/merge/json-value.ts';
import { readHistory, readKey } from '../../../main/shared/reads.ts';
import type { Saves } from '../../status/diagnostics/activity-lines.ts';
import type { FieldChange } from '../../workspace/history/field-diff.ts';
import { recordSaves } from '../../workspace/history/record-saves.ts';

export interface RowChanges {
  /** Where the row is now. */
  readonly name: KeyName;
  readonly fields: readonly FieldChange[];
}

/** A deleted row has no changes, nor has a save whose predecessor is no longer kept. */
export async function readRowChanges(
  api: Pick<Api, 'get' | 'history' | 'getBucket'>,
  logged: KeyName,
  saves: Saves,
): Promise<RowChanges> {
  const first = await readKey(api, logged, { here: true });
  const name = first.movedTo?.bucket === logged.bucket ? first.movedTo : logged;
  const { siblings } = name === logged ? first : await readKey(api, name, { here: true });
  const [current, rival] = siblings;
  if (current === undefined || current.deleted || rival !== undefined || !/[/+]json\b/i.test(current.contentType))
    return { name, fields: [] };
  const [history, { historyVersions }] = await Promise.all([
    readHistory(api, name),
    api.getBucket({ bucket: name.bucket }),
  ]);
  const earlier = history.versions.filter(({ otherRecord }) => otherRecord !== true);
  // A save between the two reads has put the current version into the history.
  const isApart = history.gap === true || earlier.some(({ dot }) => dot === current.dot);
  return { name, fields: netChanges(isApart ? earlier : [current, ...earlier], saves, historyVersions) };
}

/** Gives each field its value before the first of the saves, and after the last. */
function netChanges(versions: readonly Sibling[], { by, until, count }: Saves, keptEach: number): FieldChange[] {
  const own = versions.filter(({ writtenBy, origin }) => writtenBy === by && origin === undefined);
  const last = own.findIndex(({ writtenAt }) => writtenAt === until);
  const byDot = recordSaves(versions, keptEach);
  const changes = new Map<string, FieldChange>();
  for (const { dot } of last < 0 ? [] : own.slice(last, last + count)) {
    const save = byDot.get(dot);
    if (save === undefined || save.isOfMany) break;
    for (const change of save.fields)
      changes.set(change.path, { ...(changes.get(change.path) ?? change), before: change.before });
  }
  const textOf = (value: FieldChange['after']): string => (isEmptyValue(value) ? '' : canonical(value ?? null));
  return [...changes.values()].filter(({ before, after }) => textOf(before) !== textOf(after));
}
