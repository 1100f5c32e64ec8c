/**
 * Collects the parts of format 2 files. A part is unused if no version of any key that has had the file refers to it.
 *
 *     stored ──no version or upload has it──► noted ──all devices seen since, and an hour later──► deleted
 *        ▲                                      │
 *        └────a returning device has a version──┘
 *
 * A file has one `unused` note. Parts that become unused meanwhile wait for the next one.
 */
import type { KeyName } from '../../../contract/index.ts';
import { parseOrNull } from '../../../base/formats/parse.ts';
import {
  HOUR_MS,
  offlineMembers,
  RESUMABLE_MS,
  type SweeperInit,
  UNHEARD_MAX,
  versionsUnder,
} from '../key-versions.ts';
import type { Sweeper, Verdict } from '../layout.ts';
import { eachLimit } from '../../../shared/each-limit.ts';
import { newId } from '../file-ids.ts';
import type { Parts } from '../parts.ts';
import { generationOf, partsOf } from './chunked-layout.ts';
import {
  fingerprint,
  KEY_NOTE,
  type ListedNote,
  listNotes,
  HOLD_NOTE,
  noteKey,
  NOTES_PREFIX,
  noteUser,
  PARTS_NOTE,
} from './notes.ts';

interface Usage {
  readonly notes: readonly ListedNote[];
  /** The keys of the stored parts that nothing refers to. */
  readonly unused: readonly string[];
  /** Nothing refers to the file at all, and every part of it is known. */
  readonly isOver: boolean;
  /** The members that are offline, or did not report their history. */
  readonly absent: ReadonlySet<string>;
}

/** A deletion stops after this time, so a `going` note that is an hour old was left by a crash. */
const DELETING_MS_MAX = HOUR_MS / 2;
const DELETED_AT_ONCE = 4;
/** Parts in one `going` note. It then stays below 4 KiB, which a full device still accepts. */
const GOING_PARTS_MAX = 200;
/** Parts in the `unused` note. It then stays below 64 KiB, which a device with little space still accepts. */
const NOTED_PARTS_MAX = 4_000;

export class ChunkedSweeper implements Sweeper {
  readonly #init: SweeperInit;
  readonly #parts: Parts;

  constructor(init: SweeperInit) {
    this.#init = init;
    this.#parts = init.parts;
  }

  files(): AsyncIterable<string> {
    return this.#parts.idsBelow(NOTES_PREFIX);
  }

  async check(id: string, isUrgent: boolean): Promise<Verdict> {
    const due = await this.#due(id, isUrgent);
    return typeof due === 'string' ? due : 'due';
  }

  async collect(id: string, users: readonly KeyName[], isUrgent: boolean): Promise<void> {
    for (const user of users) await noteUser(this.#parts, id, user);
    const due = await this.#due(id, isUrgent);
    if (typeof due === 'string') return;
    for (let first = 0; first < due.length; first += GOING_PARTS_MAX)
      await this.#delete(id, due.slice(first, first + GOING_PARTS_MAX));
    const usage = await this.#usage(id);
    // The notes go last, so that the next sweep finds an interrupted deletion.
    const isEmpty = usage?.isOver === true && usage.unused.length === 0;
    await this.#parts.remove([noteKey(id, 'unused')]);
    if (isEmpty) await this.#parts.remove(usage.notes.filter(({ kind }) => kind !== 'unused').map(({ key }) => key));
  }

  /** Updates the `unused` note. @returns the keys of the parts that can be deleted now, or why there are none. */
  async #due(id: string, isUrgent: boolean): Promise<readonly string[] | Exclude<Verdict, 'due'>> {
    const usage = await this.#usage(id);
    if (usage === undefined) return 'waiting';
    const { notes, unused, isOver, absent } = usage;
    const key = noteKey(id, 'unused');
    const stale = notes.filter(
      (note) =>
        (note.kind === 'going' && this.#isOlder(note, HOUR_MS)) ||
        (note.kind === 'broke' && this.#isOlder(note, RESUMABLE_MS)),
    );
    await this.#parts.remove(stale.map((note) => note.key));
    if (unused.length === 0 && (!isOver || notes.length === 0)) {
      if (notes.some(({ kind }) => kind === 'unused')) await this.#parts.remove([key]);
      return 'used';
    }
    if (isUrgent && absent.size === 0) return unused;
    if (absent.size > UNHEARD_MAX) return 'waiting';

    const note = await this.#parts.quorumNote(key);
    const noted = parseOrNull(PARTS_NOTE, note?.facts);
    const listed = new Set(noted?.parts);
    const stillUnused = unused.filter((part) => listed.has(fingerprint(part)));
    if (note === undefined || noted === null || (stillUnused.length === 0 && unused.length + listed.size > 0)) {
      await this.#parts.note(key, { parts: unused.slice(0, NOTED_PARTS_MAX).map(fingerprint), unheard: [...absent] });
      return 'waiting';
    }
    const unheard = noted.unheard.filter((member) => absent.has(member));
    const ageMs = this.#init.earliestMs() - note.writtenAt;
    // Also rewrite a note dated far in the future, which would otherwise not expire for years.
    if (unheard.length < noted.unheard.length || stillUnused.length < listed.size || ageMs < -RESUMABLE_MS) {
      await this.#parts.note(key, { parts: stillUnused.map(fingerprint), unheard });
      return 'waiting';
    }
    return unheard.length === 0 && ageMs >= HOUR_MS ? stillUnused : 'waiting';
  }

  /**
   * Lists the parts before the holds, and the holds before the versions. A writer goes the other way, so a part that
   * is being added shows up in one of the later reads.
   * @returns `undefined` while a write is under way, or if a history is too long to read.
   */
  async #usage(id: string): Promise<Usage | undefined> {
    const known = await this.#parts.known(id, 2);
    const { notes, isWhole } = await listNotes(this.#parts, `${id}/`);
    const holds = notes.filter((note) => note.kind === 'hold' && !this.#isOlder(note, RESUMABLE_MS));
    if (!isWhole) return undefined;
    for (const { key } of holds.filter((hold) => !this.#isOlder(hold, HOUR_MS)))
      if (parseOrNull(HOLD_NOTE, (await this.#parts.quorumNote(key))?.facts)?.isPaused !== true) return undefined;
    const absent = offlineMembers(this.#init);
    const used = new Set<string>();
    for (const { key } of notes.filter(({ kind }) => kind === 'key')) {
      const user = parseOrNull(KEY_NOTE, (await this.#parts.quorumNote(key))?.facts);
      if (user === null) continue;
      const versions = await versionsUnder(this.#init.engine, user, 'quorum');
      if (!versions.isWhole) return undefined;
      for (const member of versions.silent) absent.add(member);
      for (const part of partsOf(versions.manifests, id)) used.add(part.key);
    }
    const resumable = new Set(holds.map(({ name }) => name));
    const unused = known.parts.filter((part) => !used.has(part.key) && !resumable.has(generationOf(part)));
    const isOver = known.isWhole && used.size === 0 && holds.length === 0;
    return { notes, unused: unused.map(({ key }) => key), isOver, absent };
  }

  /** Announces the deletion, and then deletes the parts that are still unused (`ChunkedLayout.keep`). */
  async #delete(id: string, keys: readonly string[]): Promise<void> {
    const going = noteKey(id, 'going', newId());
    // Wall time, because the monotonic clock may stop while a laptop sleeps.
    const untilMs = this.#parts.clock.wallMs() + DELETING_MS_MAX;
    await this.#parts.note(going, { parts: keys.map(fingerprint) }, 'quorum');
    try {
      const unused = new Set((await this.#usage(id))?.unused);
      const doomed = keys.filter((key) => unused.has(key));
      await eachLimit(doomed, DELETED_AT_ONCE, async (key) => {
        if (this.#parts.clock.wallMs() < untilMs) await this.#parts.remove([key]);
      });
    } finally {
      await this.#parts.note(going, undefined);
    }
  }

  #isOlder({ writtenAt }: ListedNote, ms: number): boolean {
    return this.#init.earliestMs() - writtenAt >= ms;
  }
}
