/** Reverts a job's deletion of one key, which may have held several records. */
import type { ReadSibling } from '../../../p2p/index.ts';
import { type Keys, mergesAutomatically } from '../../base/engine/keys.ts';
import { type Counted, isSameRecord } from '../../base/formats/aligning.ts';
import { contextOf, covering, isIn, isLive } from '../../base/formats/versions.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName } from '../../contract/index.ts';
import { t } from '../../shared/messages/errors.ts';
import { isSameKey } from '../../shared/same-key.ts';
import {
  type DeletedContent,
  mergeLastVersions,
  readLastVersions,
  revive,
  hasAnyArrived,
  locateVersionRecord,
  type Located,
  alignedDeleted,
  counted,
  resolveRecordOrigin,
} from '../moves/index.ts';
import { hashOfVersion, type UndoJournal } from '../undo/journal.ts';
import type { JobStep } from './plan.ts';

interface DeletedRecord {
  readonly origin: string;
  readonly found: Located;
  /** The record's current key. */
  readonly at: KeyName;
  /** The versions that the job deleted. */
  readonly own: readonly ReadSibling[];
}

/**
 * Restores the given versions, so that an open conflict returns whole. It prefers the history, which has the presses of
 * counts, to the journal. Without either, it restores the record's last version.
 * If another record has taken the key, both are kept.
 * @param known The record's origin, if the deletion has saved it. Such a record does not return from another team.
 * @returns The step that deletes the first restored key again.
 */
export async function undeleteVersions(
  {
    ports,
    isResumed,
    journal,
  }: { readonly ports: Keys; readonly isResumed: boolean; readonly journal: Pick<UndoJournal, 'replaced'> },
  name: KeyName,
  dots: readonly string[],
  known?: string,
): Promise<JobStep> {
  const history = await ports.history(name);
  const versions = await alignedDeleted(ports, name, history);
  const deleted = versions.filter(({ dot }) => dots.includes(dot));
  const isInHistory = deleted.length === dots.length && dots.length > 0;
  const groups = isInHistory ? await groupByRecord(ports, name, deleted) : [deleted];
  const records: DeletedRecord[] = [];
  for (const own of groups) {
    const version = own[0] ?? { past: contextOf(history) };
    const { origin, found } = await locateVersionRecord(ports, name, version, groups.length > 1 ? undefined : known);
    if (found.state !== 'departed' || known === undefined)
      records.push({ origin, found, at: found.state === 'unknown' ? name : found.name, own });
  }
  const steps: Required<Pick<JobStep, 'from' | 'restored'>>[] = [];
  for (const record of records) {
    const { origin, found, at, own } = record;
    if (found.state === 'live') {
      if (isResumed) steps.push({ from: at, restored: found.siblings.filter(isLive).map(hashOfVersion) });
      continue;
    }
    const { contents: saved, base } = isInHistory
      ? await readLastContent(ports, name, record)
      : { contents: await journal.replaced(name) };
    const contents =
      [saved, own].find(({ length }) => length > 0) ?? (await findNewestRecordVersion(ports, name, origin, versions));
    if (contents.length === 0) throw new ApiError('NOT_FOUND', t.phrase('noEarlierVersion'));
    const others = records.filter((one) => one !== record && isSameKey(one.at, name)).flatMap((one) => one.own);
    const twins = isSameKey(at, name) && others.length > 0 ? { own, others } : undefined;
    steps.push({
      from: await revive(ports, at, origin, { contents, base }, twins),
      restored: contents.map(hashOfVersion),
    });
  }
  if (steps[0] === undefined) throw new ApiError('CHANGED_MEANWHILE', t.phrase('changedMeanwhile'));
  return { from: steps[0].from, restored: steps.flatMap(({ restored }) => restored) };
}

/** Versions without a birth or a move have no origin of their own, and join the first record. */
async function groupByRecord(
  ports: Keys,
  name: KeyName,
  versions: readonly ReadSibling[],
): Promise<readonly (readonly ReadSibling[])[]> {
  if (versions.length < 2 || !mergesAutomatically(ports, name.bucket)) return [versions];
  const groups: Counted[][] = [];
  for (const version of versions.filter(({ past }) => hasAnyArrived(past))) {
    const record = await counted(ports, name, version);
    const group = groups.find((all) => all.some((one) => isSameRecord(one, record)));
    if (group === undefined) groups.push([record]);
    else group.push(record);
  }
  const [first = [], ...others] = groups.map((group) => group.map(({ version }) => version));
  return [[...first, ...versions.filter(({ past }) => !hasAnyArrived(past))], ...others];
}

/** The record's last content, with the edits that a concurrent deletion covered, and each deleted version that it lacks. */
async function readLastContent(
  ports: Keys,
  name: KeyName,
  { origin, at, own }: DeletedRecord,
): Promise<DeletedContent> {
  const last = await readLastVersions(ports, at, origin);
  const merged = await mergeLastVersions(ports, at, last);
  // A context says nothing about the versions of another key.
  const unrelated = isSameKey(at, name) ? own.filter((one) => !isIn(covering(last), one)) : [];
  return unrelated.length === 0 ? merged : { contents: [...merged.contents, ...unrelated] };
}

/** The newest version of a record, if any. A key's history also has the versions of other records. */
async function findNewestRecordVersion(
  ports: Keys,
  name: KeyName,
  origin: string,
  versions: readonly ReadSibling[],
): Promise<readonly ReadSibling[]> {
  for (const version of versions) if ((await resolveRecordOrigin(ports, name, version)) === origin) return [version];
  return [];
}
