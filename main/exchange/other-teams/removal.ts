/**
 * The second half of a move. A key is deleted only if the other team holds the content that the key has now. The
 * deletion carries the context of that read, so a concurrent edit survives. A repeated pass deletes nothing more.
 */
import { buffer } from 'node:stream/consumers';
import { VALUE_BYTES_MAX } from '../../../p2p/bounds.ts';
import {
  EMPTY_CONTEXT,
  IDS_BUCKET,
  type CausalContext,
  type ReadOutcome,
  type ReadSibling,
} from '../../../p2p/index.ts';
import { createWriteId } from '../../../p2p/write-id.ts';
import { ApiError, errorWithPhrase } from '../../contract/api-error.ts';
import type { KeyName } from '../../contract/index.ts';
import { fetchMissed, setUpUsed } from '../../base/engine/fetch-missed.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { groupsOf, UNSIZED_BYTES } from '../../base/engine/groups.ts';
import { mergesAutomatically, openKeys } from '../../base/engine/keys.ts';
import { resolveRecordOrigin, marksToDepart, stillArriving } from '../../data/moves/index.ts';
import { isOneOffline } from '../exports/source.ts';
import { decodeManifest } from '../../base/formats/manifest.ts';
import { isWrittenByImport } from '../imports/run.ts';
import { matchesStoredContent } from '../imports/same-content.ts';
import { streamed } from '../imports/sources/entry.ts';
import type { KeyFailure } from '../../base/runtime/job-progress.ts';
import { isWhole } from '../../data/links/links.ts';
import { Ids } from '../../data/ids/ids.ts';
import { contextOf, hashOfParts, isDeparture, isLive } from '../../base/formats/versions.ts';
import type { JobFolder } from '../../base/runtime/job.ts';
import { withCounts } from '../../data/reads/get.ts';
import { DELETION, dotsOf, entryOf, hashOfVersion, UndoJournal, type WriteEntry } from '../../data/undo/journal.ts';
import { keyId } from '../../shared/same-key.ts';
import { t } from '../../shared/messages/teams.ts';
import { MovedComments } from './moved-comments.ts';
import { logMoved, type MovedRecord } from './moved-records.ts';
import type { CopyTeam } from './ports.ts';
import type { CopiedKey } from './selection.ts';

/** `uncopied`: the copy has reported the key as a failure. `shared`: a file that other keys may need. */
export type Removal = 'removed' | 'uncopied' | 'shared' | KeyFailure;

export interface RemovalInit {
  readonly source: CopyTeam;
  readonly target: CopyTeam;
  readonly targetOf: (name: KeyName) => KeyName;
  /** Whether the copy has reported this key as a failure. */
  readonly hasFailed: (name: KeyName) => boolean;
  /** Whether the user selected this key. */
  readonly isSelected: (name: KeyName) => boolean;
  /** Whether the user selected this key by its own name, and not as part of a folder. */
  readonly isNamed: (name: KeyName) => boolean;
  /** The job's journal lists each key before it is deleted. */
  readonly job: JobFolder;
  /** Also logs each key for `eraseMoved`. */
  readonly erases: boolean;
  readonly signal: AbortSignal;
  readonly onResults: (results: readonly Removal[]) => void;
}

interface Deletion extends KeyName {
  readonly entry: WriteEntry;
  readonly context: string;
  readonly writeId: string;
  readonly past: CausalContext;
  readonly moved: MovedRecord | undefined;
}

export async function removeCopied(init: RemovalInit, keys: readonly CopiedKey[]): Promise<void> {
  const { source, target, job, signal, onResults } = init;
  const journal = new UndoJournal(job);
  for (const bucket of await setUpUsed(source.engine, [IDS_BUCKET, COMMENTS_BUCKET]))
    await fetchMissed(source.engine, bucket);
  const comments = await MovedComments.open(source, target, job);
  const here = openKeys(source.engine, { batched: true });
  const ports = here;
  const there = openKeys(target.engine, { batched: true });
  const [sourceIds, targetIds] = [new Ids(source.engine), new Ids(target.engine)];
  const merging = keys.filter(({ bucket }) => mergesAutomatically(ports, bucket));
  const linked = new Set((merging.length === 0 ? [] : await source.links.linkedAmong(merging, signal)).map(keyId));

  const prepare = async ({ role, ...name }: CopiedKey): Promise<Deletion | Removal> => {
    const read = await here.read(name);
    if (read.siblings.length === 0 && isOneOffline(source.engine))
      throw new ApiError('QUORUM_UNREACHABLE', t.phrase('offline'));
    const version = read.siblings.find(isLive);
    if (version === undefined) {
      if (read.siblings.some(isDeparture)) return { key: name.key, error: changed() };
      await comments.erase(name);
      return 'removed';
    }
    const counted = await withCounts(here.engine, name, read);
    const copy = init.targetOf(name);
    const held = await findHeld(source, counted, await withCounts(target.engine, copy, await there.read(copy)));
    if (held === undefined) return init.hasFailed(name) ? 'uncopied' : { key: name.key, error: changed() };
    if (role !== 'note' && (await isNeeded(init, name))) return 'shared';
    // The id lets links find the record again if it returns under another key.
    const id = linked.has(keyId(name)) ? await sourceIds.findOrIssueId(name) : null;
    if (id !== null) await targetIds.adopt(id, copy, isWrittenByImport);
    const writeId = createWriteId('depart', hashOfParts(read.context));
    const origin = init.erases ? await resolveRecordOrigin(ports, name, version) : undefined;
    if (init.erases && origin === undefined) throw stillArriving();
    await comments.copy(name, copy);
    return {
      ...name,
      entry: { ...entryOf(name, counted.siblings, DELETION), dots: dotsOf(read.siblings.filter(isLive)) },
      context: read.context,
      writeId,
      past: mergesAutomatically(ports, name.bucket) ? await marksToDepart(ports, name, contextOf(read)) : EMPTY_CONTEXT,
      moved:
        origin === undefined
          ? undefined
          : { ...name, dot: version.dot, writeId, origin, copy: { ...copy, hash: hashOfVersion(held) } },
    };
  };
  const remove = async ({ bucket, key, context, writeId, past }: Deletion): Promise<Removal> => {
    await here.write({ bucket, key, context, past, writeId, ...DELETION });
    await comments.erase({ bucket, key });
    return 'removed';
  };

  // Files come last, because a note that stays keeps its files.
  for (const areNotes of [true, false])
    for (const group of groupsOf(
      keys.filter(({ role }) => (role === 'note') === areNotes),
      () => UNSIZED_BYTES,
    )) {
      signal.throwIfAborted();
      const prepared = await Promise.all(group.map((one) => prepare(one).catch(failureOf(one))));
      const entries = prepared.filter(isDeletion).map(({ entry }) => entry);
      if (entries.length > 0) await journal.append(entries);
      await logMoved(
        job,
        prepared.filter(isDeletion).flatMap(({ moved }) => moved ?? []),
      );
      await comments.save();
      onResults(
        await Promise.all(prepared.map(async (one) => (isDeletion(one) ? remove(one).catch(failureOf(one)) : one))),
      );
    }
}

/** Finds the target's version that has the content of the source's only version. */
export async function findHeld(
  { files }: CopyTeam,
  source: ReadOutcome,
  target: ReadOutcome,
): Promise<ReadSibling | undefined> {
  const [version, other] = source.siblings.filter(isLive);
  if (version?.value === undefined || other !== undefined) return undefined;
  const file = decodeManifest(version.value, version.contentType);
  const { contentType, size } = file ?? { contentType: version.contentType, size: version.value.length };
  const chunks = (): AsyncIterable<Uint8Array> => (file === undefined ? streamed([]) : files.read(file));
  // The target stores a small file as a plain value.
  const isSmall = size <= VALUE_BYTES_MAX;
  const bytes = file === undefined ? Buffer.from(version.value) : isSmall ? await buffer(chunks()) : undefined;
  for (const { value, ...stored } of target.siblings)
    if (value !== undefined && (await matchesStoredContent({ contentType, size, bytes, chunks }, { ...stored, value })))
      return { ...stored, value };
  return undefined;
}

/** Whether a file must stay for a key that may link to it. A file that the user named stays only for a selected key. */
async function isNeeded({ source, isSelected, isNamed, signal }: RemovalInit, name: KeyName): Promise<boolean> {
  const { backlinks, ...answer } = await source.links.links(name, { mode: 'proof', signal });
  if (isNamed(name)) return backlinks.some(isSelected);
  return backlinks.length > 0 || !isWhole(answer);
}

function isDeletion(prepared: Deletion | Removal): prepared is Deletion {
  return typeof prepared === 'object' && 'context' in prepared;
}

function changed(): ApiError {
  return new ApiError('CHANGED_MEANWHILE', t.phrase('changed'));
}

function failureOf({ key }: KeyName): (error: unknown) => KeyFailure {
  return (error) => {
    const { code, message, phrase } = errorWithPhrase(error);
    return { key, error: new ApiError(code, t.phrase('notRemoved', { reason: phrase ?? message })) };
  };
}
