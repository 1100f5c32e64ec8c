/** Finds the records of files, and recognizes a file that returns to its path. */
import { EMPTY_CONTEXT, type CausalContext, type ReadSibling } from '../../../p2p/index.ts';
import { HISTORY_KEYS } from '../../base/engine/groups.ts';
import { hashOfBytes } from '../../base/formats/content-hash.ts';
import { contextOf } from '../../base/formats/versions.ts';
import {
  findMoveSource,
  hasAnyLeft,
  hasDeparted,
  locate,
  type Located,
  type MovingKeys,
  closingMarks,
  afterMove,
} from '../../data/moves/index.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import { isSameKey } from '../../shared/same-key.ts';
import type { Change, Entry, Gone, MirrorLedger, Swap } from './ledger.ts';
import type { MirrorSettings } from './settings.ts';
import { encodePast, isBehind, isVersion, pastOf, contextReplacedBySave } from './versions.ts';
import type { Workspace } from './workspace.ts';

/** Any file that takes the path of a deleted one within this time continues its record. */
export const RETURN_MS = 5 * 60_000;
/** A file with the deleted content does so for this long. No tombstone is collected earlier. */
const REMEMBERED_MS = 30 * 24 * 60 * 60_000;

interface Place {
  readonly bucket: string;
  readonly team: { readonly moves: MovingKeys };
}

export function locateEntryRecord({ bucket, team }: Place, entry: Entry): Promise<Located> {
  return locate(team.moves, { bucket, key: entry.key, context: contextReplacedBySave(bucket, entry) });
}

/** The entry of a file under its record's new key. `undefined` unless the record has moved to a key of `toBucket`. */
export async function movedEntry(
  { bucket, team }: Place,
  entry: Entry,
  found: Located,
  toBucket = bucket,
): Promise<Entry | undefined> {
  if (found.state === 'unknown' || found.name.bucket !== toBucket) return undefined;
  const isBase = (one: ReadSibling): boolean => isVersion(one) && hashOfBytes(one.value) === entry.base;
  const moved = await afterMove(
    team.moves,
    { bucket, key: entry.key, context: contextReplacedBySave(bucket, entry), isBase },
    found,
  );
  return moved && { ...unrelatedEntry(entry, moved.name.key), past: encodePast(moved.past) };
}

/** Whether a move has brought this version from a key whose file has yet to follow it. */
export async function hasFileAtSource({ bucket, team, ledger }: Workspace, version: ReadSibling): Promise<boolean> {
  const from = version.origin === 'moved' ? await findMoveSource(team.moves, version) : undefined;
  const main = from?.bucket === bucket ? ledger.of(from.key).find(({ role }) => role === 'main') : undefined;
  if (main === undefined) return false;
  const read = await team.moves.read({ bucket, key: main.key });
  return hasAnyLeft(contextOf(read), contextReplacedBySave(bucket, main));
}

/** The entry of a file that takes its record's new key, and keeps its path until it is closed. */
export function stayingEntry({ key, movedFrom = key }: Entry, moved: Entry): Entry {
  return { ...moved, movedFrom: movedFrom === moved.key ? undefined : movedFrom };
}

/** An entry whose next save replaces no version. */
export function unrelatedEntry(entry: Entry, key: string): Entry {
  return { ...entry, key, context: '', past: undefined, listed: undefined, isElsewhere: undefined };
}

/** Links all files to the bucket that their records have moved to, in one commit. It touches no file. */
export async function changeBucket(moves: MovingKeys, ledger: MirrorLedger, settings: MirrorSettings): Promise<void> {
  const place = { bucket: ledger.settings.bucket, team: { moves } };
  const follow = async (entry: Entry): Promise<Entry> => {
    const found = await locateEntryRecord(place, entry);
    const moved = (await movedEntry(place, entry, found, settings.bucket)) ?? {
      ...unrelatedEntry(entry, entry.key),
      isElsewhere: isElsewhere(entry) || isKnown(place, entry, found),
    };
    return { ...moved, ...(hasDeparted(found) && { hasDeparted: true }) };
  };
  const set: Entry[] = [];
  const begun: Swap[] = [];
  await eachLimit(ledger.entries, HISTORY_KEYS, async (entry) => void set.push(await follow(entry)));
  for (const { name, old, next } of ledger.swaps)
    begun.push({ name, old: old && (await follow(old)), next: next && (await follow(next)) });
  await ledger.commit({ set, begun, settings });
}

/** Whether the team has the file's version, or a later state of its record. */
function isKnown({ bucket }: Place, entry: Entry, found: Located): boolean {
  if (found.state === 'unknown') return found.isArriving;
  return !isSameKey(found.name, { bucket, key: entry.key }) || !isBehind(bucket, entry, found.read);
}

/** Whether the file's record did not come along to this bucket, and the file has shown no version of its key since. */
export function isElsewhere(entry: Entry): boolean {
  return entry.isElsewhere === true && entry.context === '' && entry.past === undefined;
}

/** Unlinks a path, and remembers the record that it has shown. `movedTo` is the key of a renamed file. */
export function unlinked({ bucket, team }: Place, entry: Entry, movedTo?: string, wasLocked?: true): Change {
  const { path, key, hash, hasDeparted } = entry;
  const past = encodePast(contextReplacedBySave(bucket, entry));
  const shown = entry.role === 'main' && movedTo === undefined && !hasDeparted ? entry.shown : undefined;
  return {
    drop: [path],
    gone: [{ path, key, hash, past, shown, hasDeparted, movedTo, wasLocked, at: team.moves.clock.wallMs() }],
  };
}

export function forgetOldPaths({ ledger, team }: Workspace): Promise<void> {
  const isOld = ({ at, hasDeparted }: Gone): boolean => !hasDeparted && team.moves.clock.wallMs() - at > REMEMBERED_MS;
  return ledger.commit({ forget: ledger.gone.filter(isOld).map(({ path }) => path) });
}

/** The marks with which a new file continues the deleted record of its path. Empty if the file is a new record. */
export async function marksOfReturn(
  { bucket, team, ledger }: Workspace,
  { path, key, hash }: Entry,
): Promise<CausalContext | 'departed'> {
  const gone = ledger.goneFrom(path);
  if (gone === undefined) return EMPTY_CONTEXT;
  const found = await locate(team.moves, { bucket, key: gone.key, context: pastOf(gone) });
  if (hasDeparted(found)) return 'departed';
  const isDeletedHere =
    found.state === 'deleted' && found.siblings.length > 0 && isSameKey(found.name, { bucket, key });
  const isSame = hash === gone.hash || team.moves.clock.wallMs() - gone.at <= RETURN_MS;
  return isDeletedHere && isSame ? closingMarks(contextOf(found.read)) : EMPTY_CONTEXT;
}
