/** Deletes and undeletes records. Undeleting or restoring a note also undeletes the files that it links to. */
import { randomUUID } from 'node:crypto';
import type { HistoryOutcome } from '../../../p2p/index.ts';
import { createWriteId } from '../../../p2p/write-id.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { Api, KeyName, Params, ReadResult, Result, Sibling, UndeletedKey } from '../../contract/index.ts';
import type { Links } from '../links/links.ts';
import { isDeletedWithNote, revivalId } from '../links/returning-pictures.ts';
import { hashOfParts } from '../../base/formats/versions.ts';
import { expiredVersions } from '../expiry/restored.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { toHistoryResult, whoIn } from '../../base/engine/outcomes.ts';
import { type Keys, mergesAutomatically, openKeys } from '../../base/engine/keys.ts';
import { encodeValue } from '../../base/formats/values.ts';
import { isFile } from '../../shared/content-type.ts';
import { t } from '../../shared/messages/errors.ts';
import { hasCode, readHistory, readKey } from '../../shared/reads.ts';
import { isSameKey } from '../../shared/same-key.ts';
import {
  locateVersionRecord,
  alignedDeleted,
  readLastVersions,
  type Remains,
  replacedAt,
  revive,
  type DeletedContent,
  mergeLastVersions,
  resolveRecordOrigin,
} from '../moves/index.ts';
import { listParents } from '../reads/parents.ts';

type Records = Pick<Api, 'get' | 'put' | 'delete' | 'history'>;
type RecordsAndLinks = Records & { readonly links: Pick<Links, 'deletedTargets'> };
type Version = Pick<Sibling, 'value' | 'encoding' | 'contentType' | 'text' | 'file'>;

/**
 * Deletes the versions that the user saw. A version that somebody else wrote since then survives as a sibling.
 *
 * @throws ApiError `QUORUM_UNREACHABLE` if only offline devices have the record.
 */
export async function deleteRecord(
  api: Pick<Records, 'get' | 'delete'>,
  { bucket, key, seen, ownContext }: Params<'deleteRecord'>,
): Promise<Result<'deleteRecord'>> {
  const current = await readKey(api, { bucket, key });
  const isCurrentCovered =
    seen === undefined ||
    current.context === ownContext ||
    current.siblings.every(({ dot }) => seen.dots.includes(dot));
  const context = isCurrentCovered ? current.context : seen.context;
  // A deletion without a context replaces nothing, so the record would return with the device that has it.
  if (context === '') {
    if (current.maybeStale !== true || current.ownersChanging)
      throw new ApiError('NOT_FOUND', 'Couldn’t find this item.');
    throw new ApiError('QUORUM_UNREACHABLE', 'The devices that have this item are offline.');
  }
  const write = await api.delete({ bucket, key, context, fallback: true });
  return { write, ...(isCurrentCovered && { replaced: current }) };
}

/**
 * @param ports Without them, only the newest of several last versions returns.
 * @throws ApiError `NOT_FOUND` if the history has no value for the key.
 */
export async function undelete(
  api: RecordsAndLinks,
  { bucket, key }: KeyName,
  ports?: Keys,
): Promise<Result<'undelete'>> {
  const name = { bucket, key };
  const [history, current] = await Promise.all([readHistory(api, name), readKey(api, name)]);
  if (current.siblings.some(({ deleted }) => !deleted)) return { undeleted: [] };
  if (current.movedTo !== undefined)
    throw new ApiError('NOT_FOUND', t.phrase('keyWasMoved'), { movedTo: current.movedTo });
  const last = lastValue(history.versions);
  if (last === null) throw new ApiError('NOT_FOUND', t.phrase('noEarlierVersion'));
  const undeleteLast = async (): Promise<readonly UndeletedKey[]> => {
    const targets = await findDeletedTargets(api, name, last);
    return [await writeOver(api, name, last, current), ...(await undeleteAttachments(api, targets, ports))];
  };
  const undeleted = (ports && (await undeleteConcurrent(api, ports, name, last.dot))) ?? (await undeleteLast());
  return { undeleted, ...(history.gap === true && { maybeNewerOn: history.partial?.silent ?? [] }) };
}

/**
 * Undeletes the record of one version or current deletion, also if another record has its key now.
 * @throws ApiError `NOT_FOUND` if the key's history lacks the version.
 */
export async function undeleteVersion(
  api: RecordsAndLinks,
  ports: Keys,
  name: KeyName,
  dot: string,
): Promise<Result<'undelete'>> {
  const history = await ports.history(name);
  if (history.siblings.some((one) => one.dot === dot && one.value === undefined)) return undelete(api, name, ports);
  const own = (await remainsWith(ports, name, history, dot))[0];
  const deleted = own === undefined ? history : { siblings: [], versions: own.versions };
  const version = (await alignedDeleted(ports, name, deleted)).find((one) => one.dot === dot);
  if (version?.value === undefined) throw new ApiError('NOT_FOUND', t.phrase('noEarlierVersion'));
  const { origin, found } = await locateVersionRecord(ports, name, version);
  if (found.state === 'live') return { undeleted: [] };
  const at = found.state === 'unknown' ? name : found.name;
  return {
    undeleted:
      (await undeleteConcurrent(api, ports, at, dot)) ??
      (await writeRevived(api, ports, { name: at, origin }, { contents: [version] })),
  };
}

/** Undeletes the record if `dot` is one of its several last versions, and else returns `undefined`. */
async function undeleteConcurrent(
  api: RecordsAndLinks,
  ports: Keys,
  name: KeyName,
  dot: string,
): Promise<readonly UndeletedKey[] | undefined> {
  if (!mergesAutomatically(ports, name.bucket)) return undeleteExpiredSiblings(api, ports, name, dot);
  const version = (await ports.history(name)).versions.find((one) => one.dot === dot);
  const origin = version && (await resolveRecordOrigin(ports, name, version));
  if (origin === undefined) return undefined;
  const last = await readLastVersions(ports, name, origin);
  if (last.length < 2 || !last.some((one) => one.dot === dot)) return undefined;
  return writeRevived(api, ports, { name, origin }, await mergeLastVersions(ports, name, last));
}

/** Nobody has chosen among the siblings that a rule deleted, so all return. `undefined` if `dot` is not among several. */
async function undeleteExpiredSiblings(
  api: RecordsAndLinks,
  ports: Keys,
  name: KeyName,
  dot: string,
): Promise<readonly UndeletedKey[] | undefined> {
  const contents = await expiredVersions(ports, name, (await ports.read(name)).siblings);
  const version = contents.find((one) => one.dot === dot);
  if (version === undefined || contents.length < 2) return undefined;
  const origin = await resolveRecordOrigin(ports, name, version);
  return origin === undefined ? undefined : writeRevived(api, ports, { name, origin }, { contents });
}

async function writeRevived(
  api: RecordsAndLinks,
  ports: Keys,
  { name, origin }: { readonly name: KeyName; readonly origin: string },
  deleted: DeletedContent,
): Promise<readonly UndeletedKey[]> {
  const targets: KeyName[] = [];
  for (const { value, contentType } of deleted.contents)
    if (value !== undefined)
      targets.push(...(await findDeletedTargets(api, name, { ...encodeValue(value), contentType })));
  const to = await revive(ports, name, origin, deleted);
  return [{ ...to, context: (await ports.read(to)).context }, ...(await undeleteAttachments(api, targets, ports))];
}

/** The history of the replaced record whose last version is `dot`. It is empty once the record has left the Trash. */
export async function replacedHistory(
  engine: Engine,
  { bucket, key, parents }: Params<'history'>,
  dot: string,
): Promise<Result<'history'>> {
  const name = { bucket, key };
  const ports = openKeys(engine);
  const { merge: _, ...history } = await ports.history(name);
  const remains = await remainsWith(ports, name, history, dot);
  const keys = new Map(remains.flatMap((at) => at.versions.map((one) => [one, { bucket: at.bucket, key: at.key }])));
  const versions = [...keys].map(([one, at]) => (isSameKey(at, name) ? one : { ...one, at }));
  const listed = parents === true ? listParents({ siblings: [], versions }) : { versions };
  return toHistoryResult({ ...history, ...listed, unbroken: versions.length }, whoIn(engine));
}

async function remainsWith(
  ports: Keys,
  name: KeyName,
  history: HistoryOutcome,
  dot: string,
): Promise<readonly Remains[]> {
  const records = await replacedAt(ports, name, history, { withLast: true });
  return records.find(({ last }) => last.dot === dot)?.remains ?? [];
}

/** Writes an earlier version again, like `put`. */
export async function restoreVersion(
  api: RecordsAndLinks,
  { text, ...put }: Params<'restoreVersion'>,
): Promise<Result<'restoreVersion'>> {
  const version = text === undefined ? put : ({ ...put, value: text, encoding: 'utf8' } as const);
  const targets = await findDeletedTargets(api, { bucket: put.bucket, key: put.key }, version);
  const write = await api.put({ ...put, writeId: createWriteId('revive', hashOfParts(put.writeId ?? randomUUID())) });
  return { write, undeleted: await undeleteAttachments(api, targets) };
}

/**
 * Call this before the note is written, because a repeated request finds nothing left to undelete.
 * @throws ApiError `OVERLOADED` while an index is being built. After other failures, the note returns without its files.
 */
function findDeletedTargets(api: RecordsAndLinks, note: KeyName, version: Version): Promise<readonly KeyName[]> {
  return api.links.deletedTargets(note, version).catch((error: unknown) => {
    if (hasCode(error, 'OVERLOADED')) throw error;
    return [];
  });
}

/**
 * A file that cannot be undeleted stays in the trash, and the note shows it as missing.
 * @param ports Without them, no file is reported as `withNote`.
 */
async function undeleteAttachments(
  api: Records,
  targets: readonly KeyName[],
  ports?: Keys,
): Promise<readonly UndeletedKey[]> {
  const undeleteFile = async (name: KeyName): Promise<UndeletedKey | undefined> => {
    // This read comes first, because a member may restore such a picture at any moment.
    const isWithNote = ports !== undefined && isDeletedWithNote((await ports.read(name)).siblings);
    const current = await readKey(api, name);
    if (current.siblings.length === 0 || current.siblings.some(({ deleted, origin }) => !deleted || origin === 'moved'))
      return undefined;
    const last = lastValue((await readHistory(api, name)).versions);
    if (last === null || !isFile(last.file?.contentType ?? last.contentType)) return undefined;
    const file = await writeOver(api, name, last, current, revivalId(current.siblings));
    return isWithNote ? { ...file, withNote: true } : file;
  };
  const undeleted: UndeletedKey[] = [];
  for (const name of targets) {
    const file = await undeleteFile(name).catch(() => undefined);
    if (file !== undefined) undeleted.push(file);
  }
  return undeleted;
}

async function writeOver(
  api: Records,
  name: KeyName,
  version: Version,
  current: ReadResult,
  writeId = createWriteId('revive', randomUUID()),
): Promise<UndeletedKey> {
  const { bucket, key } = name;
  const { value, encoding, contentType } = version;
  const replaced = current.context === '' ? {} : { context: current.context };
  const put = { bucket, key, value: value ?? '', encoding, contentType, ...replaced, fallback: true };
  const { context, hereOnly } = await api.put({ ...put, writeId });
  return { bucket, key, context, ...(hereOnly === true && { hereOnly }) };
}

/** The newest version that is not a deletion. Undeleting restores it. */
export function lastValue(versions: readonly Sibling[]): Sibling | null {
  return versions.find(({ deleted }) => !deleted) ?? null;
}
