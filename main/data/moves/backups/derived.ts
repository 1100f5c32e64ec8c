/**
 * Recognizes the *derived* versions in an archived store: link rewrites, automatic merges and moves with a folder that
 * contain no new act of a user. A deletion beats them, but only while the team has its tombstone. The history may have
 * expired, so this reads only marks and move logs. A version that they cannot trace counts as an edit.
 */
import type { CausalContext, Dot, ReadSibling } from '../../../../p2p/index.ts';
import { isByMember, writeKind } from '../../../../p2p/write-id.ts';
import { dotOf, isDeparture, lastChangeOf } from '../../../base/formats/versions.ts';
import type { KeyName } from '../../../contract/index.ts';
import { isWrittenBy } from '../moving/steps.ts';
import { Lineage } from '../record/lineage.ts';
import { hasBackupImportMark, logOf } from '../record/marks.ts';
import { logIn, type Move } from '../record/move-log.ts';
import { latestEditsIn } from '../record/rewrites.ts';

/** The key and context by which the team knows the record of a derived version. */
export interface DerivedFrom {
  readonly name: KeyName;
  readonly past: CausalContext;
}

interface Archive {
  readonly isNew: (dot: Dot) => boolean;
  /** Reads a key of the bucket of move logs. */
  readonly readLog: (key: string) => Promise<Parameters<typeof logIn>[0]>;
}

/** Returns `undefined` if the version contains a new edit, deletion or own move. */
export async function traceDerived(
  archive: Archive,
  name: KeyName,
  version: ReadSibling,
): Promise<DerivedFrom | undefined> {
  if (!latestEditsIn(version).some(archive.isNew)) return { name, past: version.past };
  let move = await moveThatWrote(archive, name, version);
  while (move?.folder !== undefined) {
    const { from, context, lastEdit, lastChange, versions, arrival } = move;
    const edits = lastEdit === undefined ? versions : [lastEdit];
    if (!edits.map(dotOf).some(archive.isNew)) return { name: from, past: context };
    const earlier = await lastMoveTo(archive, from, context);
    const isUnedited = lastChange !== undefined && earlier?.lastChange === lastChange;
    move = isUnedited && earlier.arrival.depth < arrival.depth ? earlier : undefined;
  }
  return undefined;
}

/** The move whose departure or unedited copy the version is. */
async function moveThatWrote(archive: Archive, name: KeyName, version: ReadSibling): Promise<Move | undefined> {
  if (!isByMember(version)) return undefined;
  if (isDeparture(version))
    return logIn(await archive.readLog(logOf(name))).moves.find(({ id }) => isWrittenBy(version, 'move', [id]));
  const move = await lastMoveTo(archive, name, version.past);
  return writeKind(version) === 'move' || move?.lastChange === lastChangeOf(version) ? move : undefined;
}

async function lastMoveTo({ readLog }: Archive, name: KeyName, context: CausalContext): Promise<Move | undefined> {
  // A version from a backup keeps its last change, although importing it is an act.
  if (hasBackupImportMark(context)) return undefined;
  const arrival = new Lineage(context, logIn(await readLog(logOf(name)))).lastArrivalOf(context);
  return arrival && logIn(await readLog(arrival.log)).moves.find(({ id }) => id === arrival.id);
}
