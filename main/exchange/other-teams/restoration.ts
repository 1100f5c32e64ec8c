/** The first half of the undo of a move: the records return to the source, from its Trash or from the target. */
import { writeKind } from '../../../p2p/write-id.ts';
import { ApiError, errorWithPhrase } from '../../contract/api-error.ts';
import type { KeyName } from '../../contract/index.ts';
import { groupsOf, HISTORY_BYTES, UNSIZED_BYTES } from '../../base/engine/groups.ts';
import { type Keys, mergesAutomatically, openKeys } from '../../base/engine/keys.ts';
import { decodeManifest } from '../../base/formats/manifest.ts';
import { covering, isLive } from '../../base/formats/versions.ts';
import type { JobFolder } from '../../base/runtime/job.ts';
import { undeleteVersions } from '../../data/bulk/undeletion.ts';
import { Ids } from '../../data/ids/ids.ts';
import { revive, locateVersionRecord, locate, resolveRecordOrigin } from '../../data/moves/index.ts';
import { withCounts } from '../../data/reads/get.ts';
import { UndoJournal, type Version } from '../../data/undo/journal.ts';
import { t } from '../../shared/messages/teams.ts';
import { isSameKey, keyId, keyNameOf } from '../../shared/same-key.ts';
import { isOneOffline } from '../exports/source.ts';
import { isWrittenByImport } from '../imports/run.ts';
import { type MovedRecord, readAsMoved, readMoved } from './moved-records.ts';
import type { CopyTeam, MoveTeams } from './ports.ts';
import { findHeld, type RemovalInit } from './removal.ts';

type Teams = Pick<RemovalInit, 'source' | 'target'>;

/** Restores one record. Returns `undefined` if it has written the record at `name`. */
interface Step {
  readonly name: KeyName;
  readonly restore: () => Promise<KeyName | undefined>;
}

/**
 * Restores the records that the move has deleted.
 * @returns For each key that had a value already or whose record is elsewhere now, the key that may have its content.
 * @throws ApiError if a key cannot be restored; before any change, if an erased record's content is gone.
 */
export async function restoreRemoved(
  { source, openTarget }: MoveTeams,
  job: JobFolder,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, KeyName>> {
  const { engine, files } = source;
  // The journal may have a file whose parts were collected since.
  const ports = openKeys(engine, { batched: true, files });
  const journal = new UndoJournal(job);
  const steps = new Map<string, Step>();
  for await (const entry of journal.entries()) {
    if (entry.kind !== 'write') continue;
    const [name, dots] = [keyNameOf(entry), entry.dots.split(',')];
    steps.set(keyId(name), { name, restore: () => restoreKey(ports, journal, name, dots) });
  }
  for (const group of groupsOf(await readMoved(job), () => HISTORY_BYTES)) {
    signal.throwIfAborted();
    const target = await openTarget();
    const plan = async (record: MovedRecord): Promise<void> => {
      const step = await planCopyBack({ source, target }, ports, record);
      if (step !== undefined) steps.set(keyId(record), step);
      // The journal still has a record that the move did not erase.
      else if (!steps.has(keyId(record))) throw contentGone(target, record);
    };
    await Promise.all(group.map(plan));
  }

  const ids = new Ids(engine);
  const places = new Map<string, KeyName>();
  const run = async ({ name, restore }: Step): Promise<void> => {
    try {
      const place = await restore();
      if (place !== undefined) places.set(keyId(name), place);
      // The record's ids may have gone to a copy whose return from the other team was undone.
      else for (const id of await ids.listedAt(name)) await ids.adopt(id, name, isWrittenByImport);
    } catch (error) {
      const { code, message, phrase } = errorWithPhrase(error);
      throw new ApiError(code, t.phrase('notRestored', { key: name.key, reason: phrase ?? message }));
    }
  };
  for (const group of groupsOf([...steps.values()], () => UNSIZED_BYTES)) {
    signal.throwIfAborted();
    const failed = (await Promise.allSettled(group.map(run))).find((one) => one.status === 'rejected');
    if (failed !== undefined) throw failed.reason;
  }
  return places;
}

/** Returns `undefined` if neither team has the record as it was moved. The step reads it again, to bound memory. */
async function planCopyBack(teams: Teams, ports: Keys, record: MovedRecord): Promise<Step | undefined> {
  const { target } = teams;
  const name = keyNameOf(record);
  const { found } = await locateVersionRecord(ports, name, { past: covering([]) }, record.origin);
  if (found.state === 'live') return { name, restore: () => Promise.resolve(found.name) };
  if ((await readAsMoved(target, record)) === undefined) return undefined;
  const at = found.state === 'unknown' ? name : found.name;
  const restore = async (): Promise<KeyName | undefined> => {
    if (!mergesAutomatically(ports, at.bucket) && (await ports.read(at)).siblings.some(isLive)) return at;
    const content = await readAsMoved(target, record);
    if (content === undefined) throw new ApiError('NOT_FOUND', t.phrase('missingInTarget'));
    const revived = await revive(ports, at, record.origin, { contents: [await copyBack(teams, at, content)] });
    return isSameKey(revived, name) ? undefined : revived;
  };
  return { name, restore };
}

/** Turns a version of the target into one of the source, which needs parts of its own for a large file. */
async function copyBack({ source, target }: Teams, to: KeyName, version: Version): Promise<Version> {
  const file = version.value && decodeManifest(version.value, version.contentType);
  if (file === undefined) return version;
  const { size, contentType } = file;
  return source.files.uploads.store({ ...to, size, contentType, w: 'any' }, target.files.read(file));
}

function contentGone({ engine, name: team }: CopyTeam, { key }: MovedRecord): ApiError {
  return isOneOffline(engine)
    ? new ApiError('QUORUM_UNREACHABLE', t.phrase('contentOffline', { key, team }))
    : new ApiError('NOT_FOUND', t.phrase('contentGone', { key, team }));
}

/** Returns `undefined` if it has undeleted the record at `name`. */
async function restoreKey(
  ports: Keys,
  journal: UndoJournal,
  name: KeyName,
  dots: readonly string[],
): Promise<KeyName | undefined> {
  const { siblings, versions } = await ports.history(name);
  const version = versions.find(({ dot }) => dots.includes(dot)) ?? siblings.find((one) => writeKind(one) === 'depart');
  const found = version && (await locate(ports, { ...name, context: covering([version]), dot: version.dot }));
  if (found?.state === 'live') return found.name;
  const origin = version && (await resolveRecordOrigin(ports, name, version));
  if (found?.state === 'departed' && origin !== undefined) {
    const revived = await revive(ports, found.name, origin, { contents: await journal.replaced(name) });
    return isSameKey(revived, name) ? undefined : revived;
  }
  if (siblings.some(isLive)) return name;
  await undeleteVersions({ ports, journal, isResumed: false }, name, dots);
  return undefined;
}

/**
 * Returns the target's names of the copied keys that the source lacks, for example after a later move. An undo must not
 * delete them in the target too.
 * @param places The result of `restoreRemoved`.
 */
export async function onlyInTarget(
  { source, target, targetOf, signal }: Pick<RemovalInit, 'source' | 'target' | 'targetOf' | 'signal'>,
  keys: readonly KeyName[],
  places: ReadonlyMap<string, KeyName>,
): Promise<readonly KeyName[]> {
  const here = openKeys(source.engine, { batched: true });
  const there = openKeys(target.engine, { batched: true });
  const ifLacking = async ({ bucket, key }: KeyName): Promise<KeyName | []> => {
    const place = places.get(keyId({ bucket, key }));
    const name = place ?? { bucket, key };
    const copy = targetOf({ bucket, key });
    const read = await here.read(name);
    const isHere = place
      ? (await findHeld(source, await withCounts(source.engine, name, read), await there.read(copy))) !== undefined
      : read.siblings.some(isLive);
    return isHere ? [] : copy;
  };
  const lacking: KeyName[] = [];
  for (const group of groupsOf(keys, () => UNSIZED_BYTES)) {
    signal.throwIfAborted();
    lacking.push(...(await Promise.all(group.map(ifLacking))).flat());
  }
  return lacking;
}
