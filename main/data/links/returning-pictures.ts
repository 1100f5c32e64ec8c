/**
 * Restores a picture that was deleted with its note, once a live note links to it. The note and the picture's deletion
 * can arrive in either order, so each starts a check:
 *
 *     a value or a move meets a note's deletion   ──►   the deleted pictures that the note links to
 *     a picture's deletion arrives                ──►   the live notes that link to the picture
 */
import type { Notice, ReadSibling, Store } from '../../../p2p/index.ts';
import { createWriteId, isWithNote } from '../../../p2p/write-id.ts';
import { isReader } from '../../base/engine/access.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { type Keys, openKeys } from '../../base/engine/keys.ts';
import { workerRankOf } from '../../base/engine/turns.ts';
import { readText } from '../../base/formats/charset.ts';
import { MOVED_TYPE } from '../../base/formats/values.ts';
import { hashOfKey, hashOfParts, isLive } from '../../base/formats/versions.ts';
import { savedRows } from '../../base/runtime/saved.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import type { KeyName } from '../../contract/index.ts';
import { distinctNames } from '../../shared/links/graph.ts';
import { keyId, keyNameOf } from '../../shared/same-key.ts';
import { locateVersionRecord } from '../moves/index.ts';
import type { Search } from '../search/search.ts';
import type { Links } from './links.ts';
import { AFTER_START_MS, isNote, lastLinkingVersions, SAVED_KEY } from './note-pictures.ts';

interface ReturningInit {
  readonly engine: Engine;
  readonly store: Pick<Store, 'meta' | 'commit'>;
  /** Must protect the parts of large files. */
  readonly keys: Keys;
  readonly links: Pick<Links, 'deletedTargets' | 'linkedFromOutside'>;
  readonly search: Pick<Search, 'linkIndexIfKept'>;
  readonly self: string;
}

/** The keys of one bucket that wait for a check, by `hashOfKey`. A folder's pictures thus share one query. */
interface Batch {
  readonly bucket: string;
  readonly names: Map<string, KeyName>;
}

/** Members take turns, so that usually only one restores a picture. */
const TURN_MS = 1_000;

/** Returns a function that checks a note to which somebody has added a link, as by pasting a deleted note's text. */
export async function returnPictures(scope: Scope, init: ReturningInit): Promise<(note: KeyName) => void> {
  const { engine, self } = init;
  const checkNote = await openChecks(scope, init, 'surviving-note/1/', async (notes) => {
    for (const note of notes) await restoreForNote(init, note);
  });
  const checkPicture = await openChecks(scope, init, 'deleted-picture/1/', (names) => restoreLinked(init, names));
  const onNotice = (notice: Notice): void => {
    if (!('writtenAt' in notice)) return;
    const { survivorType = '', by } = notice;
    const isSurvivor = survivorType === MOVED_TYPE || isNote({ contentType: survivorType });
    if (!isSurvivor && notice.isWithNote !== true) return;
    const name = keyNameOf(notice);
    const turnMs = TURN_MS * (1 + workerRankOf(init, name));
    // Somebody who undoes a deletion waits for the pictures.
    if (isSurvivor) checkNote(name, by === self ? 0 : turnMs);
    else checkPicture(name, turnMs);
  };
  scope.onStop(engine.onNotice(onNotice));
  return (note) => checkNote(note, 0);
}

/** Returns a function that schedules the check of a key. The check survives a restart. */
async function openChecks(
  scope: Scope,
  { engine, store, search }: ReturningInit,
  prefix: string,
  check: (names: readonly KeyName[]) => Promise<void>,
): Promise<(name: KeyName, delayMs: number) => void> {
  const saved = savedRows<KeyName>(store, prefix, { schema: SAVED_KEY });
  const queue = new WorkQueue<Batch>(scope, {
    idOf: ({ bucket }) => bucket,
    merge(earlier, later) {
      for (const [id, name] of later.names) earlier.names.set(id, name);
      return earlier;
    },
    async run({ names }) {
      // A member that has dropped its unused index leaves the check to the others.
      if (!isReader(engine) && search.linkIndexIfKept() !== undefined) await check([...names.values()]);
      await store.commit([...names.keys()].map((id) => saved.mutation(id, undefined)));
      return 'done';
    },
    failure: 'The pictures of a note could not be restored; it is tried again.',
    isDetached: true,
  });
  const add = (name: KeyName, delayMs: number): void =>
    queue.add({ bucket: name.bucket, names: new Map([[hashOfKey(name), name]]) }, delayMs);
  for (const row of (await saved.all()).values()) if ('value' in row) add(row.value, AFTER_START_MS);
  return (name, delayMs) => {
    // A check that cannot be saved still runs.
    const start = (): void => add(name, delayMs);
    saved.put(hashOfKey(name), name).then(start, start);
  };
}

/** A note that survives a deletion also gets the deleted edits, so their pictures return too. */
async function restoreForNote(init: ReturningInit, note: KeyName): Promise<void> {
  const { keys, links } = init;
  const history = await keys.history({ ...note, isHere: true });
  for (const version of lastLinkingVersions(history)) {
    const { value = new Uint8Array(), contentType } = version;
    const text = { value: readText(value, contentType)?.value ?? '', encoding: 'utf8', contentType } as const;
    const pictures = await keepDeletedWithNote(init, await links.deletedTargets(note, text));
    if (pictures.length === 0 || (await locateVersionRecord(keys, note, version)).found.state !== 'live') continue;
    for (const picture of pictures) await restorePicture(keys, picture);
  }
}

async function restoreLinked(init: ReturningInit, names: readonly KeyName[]): Promise<void> {
  const { keys, links } = init;
  const deletedNotes: KeyName[] = [];
  for (let pictures = await keepDeletedWithNote(init, names); pictures.length > 0;) {
    const { linked } = await links.linkedFromOutside(pictures, deletedNotes, false);
    const unsettled: KeyName[] = [];
    const byNote = Map.groupBy(linked, ({ note }) => keyId(note));
    for (const note of distinctNames(linked.map((one) => one.note))) {
      const files = byNote.get(keyId(note))?.map(({ file }) => file) ?? [];
      // The picture's deletion may have arrived here before the note's.
      const { siblings } = await keys.read({ ...note, policy: 'thorough' });
      if (siblings.some(isLive)) for (const file of files) await restorePicture(keys, file);
      else {
        deletedNotes.push(note);
        unsettled.push(...files);
      }
    }
    pictures = unsettled;
  }
}

/** Every member makes these reads, so they prefer its own copy. */
async function keepDeletedWithNote({ engine }: ReturningInit, names: readonly KeyName[]): Promise<readonly KeyName[]> {
  const own = openKeys(engine, { reads: 'own' });
  const kept: KeyName[] = [];
  for (const name of names) if (isDeletedWithNote((await own.read(name)).siblings)) kept.push(name);
  return kept;
}

/** A picture that somebody has also deleted by itself stays deleted. */
export function isDeletedWithNote(siblings: readonly ReadSibling[]): boolean {
  return siblings.length > 0 && siblings.every(isWithNote);
}

function restorePicture(keys: Keys, name: KeyName): Promise<void> {
  return keys.inTurn(name, async () => {
    const { siblings, versions, context } = await keys.history(name);
    const last = versions.find(isLive);
    if (last === undefined || !isDeletedWithNote(siblings)) return;
    const { value, contentType } = last;
    await keys.write({ ...name, value, contentType, context, writeId: revivalId(siblings) });
  });
}

/** Members that restore a file over the same deletions make one write. */
export function revivalId(deletions: readonly Pick<ReadSibling, 'dot'>[]): string {
  return createWriteId('revive', hashOfParts(...deletions.map(({ dot }) => dot).toSorted()));
}
