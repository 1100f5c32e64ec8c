/**
 * Collects the parts of format 2 files. A part is unused if no version of any key that has had the file refers to it.
 *
 *     stored ──no version or upload has it──► noted ──all devices seen since, and an hour later──► deleted
 *        ▲                                      │
 *        └────a returning device has a version──┘
 *
 * A file has one `unused` note for the generations with notes at home, and one for the others, which need a quorum of
 * every partition. Parts that become unused meanwhile wait for the next note.
 */
import { unlessUnreachable } from '../../../base/engine/outcomes.ts';
import { parseOrNull } from '../../../base/formats/parse.ts';
import {
  offlineMembers,
  RESUMABLE_MS,
  stillUnheard,
  type SweeperInit,
  UNHEARD_MAX,
  versionsUnder,
} from '../key-versions.ts';
import { HOUR_MS } from '../../../shared/time-of-day.ts';
import type { Scan, Sweeper, Verdict } from '../layout.ts';
import { eachLimit } from '../../../shared/each-limit.ts';
import { newId } from '../file-ids.ts';
import type { Parts } from '../parts.ts';
import { generationOf, distinctFileParts } from './chunked-layout.ts';
import { hasNotesAtHome, homePartitionOf } from './home.ts';
import {
  noteFingerprint,
  KEY_NOTE,
  type ListedNote,
  listNotes,
  HOLD_NOTE,
  homeKey,
  noteKey,
  NOTES_PREFIX,
  noteUser,
  PARTS_NOTE,
} from './notes.ts';

/** Where the notes about a generation's keys are. */
type Group = 'home' | 'anywhere';

/** The keys of the parts that can be deleted now, or why there are none. */
type Due = readonly string[] | Exclude<Verdict, 'due'>;

interface Usage {
  readonly notes: readonly ListedNote[];
  /** The keys of the stored parts that nothing refers to. `undefined` if notes that could refer to them are missing. */
  readonly unused: { readonly home: readonly string[]; readonly anywhere: readonly string[] | undefined };
  /** The keys of the parts that a version or an upload has, or that are deleted already. */
  readonly settled: ReadonlySet<string>;
  /** False if offline devices may have further parts. */
  readonly hasAllParts: boolean;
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
    const verdicts = Object.values(await this.#due(id, isUrgent));
    if (verdicts.some((due) => typeof due !== 'string')) return 'due';
    return verdicts.includes('waiting') ? 'waiting' : 'used';
  }

  async collect(id: string, { users, isWhole }: Scan, isUrgent: boolean): Promise<void> {
    for (const user of users) await noteUser(this.#parts, id, user);
    const dues = await this.#due(id, isUrgent);
    const finished: string[] = [];
    for (const group of isWhole ? (['home', 'anywhere'] as const) : (['home'] as const)) {
      const due = dues[group];
      if (typeof due === 'string') continue;
      for (let first = 0; first < due.length; first += GOING_PARTS_MAX)
        await this.#delete(id, group, due.slice(first, first + GOING_PARTS_MAX));
      finished.push(this.#unusedKey(id, group));
    }
    if (finished.length === 0) return;
    const usage = await this.#usage(id);
    // The notes go last, so that the next sweep finds an interrupted deletion and the parts on offline devices.
    if (usage?.hasAllParts !== true) return;
    await this.#parts.remove(finished);
    if (usage.isOver && usage.unused.home.length === 0 && usage.unused.anywhere?.length === 0)
      await this.#parts.remove(usage.notes.map(({ key }) => key).filter((key) => !finished.includes(key)));
  }

  /** Removes stale notes, and updates the `unused` notes. */
  async #due(id: string, isUrgent: boolean): Promise<Readonly<Record<Group, Due>>> {
    const usage = await this.#usage(id);
    if (usage === undefined) return { home: 'waiting', anywhere: 'waiting' };
    const stale = usage.notes.filter(
      (note) =>
        (note.kind === 'going' && this.#isOlder(note, HOUR_MS)) ||
        (note.kind === 'broke' && this.#isOlder(note, RESUMABLE_MS)),
    );
    await this.#parts.remove(stale.map((note) => note.key));
    return {
      home: await this.#checkPartsDue(id, 'home', usage, isUrgent),
      anywhere: await this.#checkPartsDue(id, 'anywhere', usage, isUrgent),
    };
  }

  async #checkPartsDue(id: string, group: Group, usage: Usage, isUrgent: boolean): Promise<Due> {
    const { notes, isOver, absent } = usage;
    const unused = usage.unused[group];
    if (unused === undefined) return 'waiting';
    // If only notes remain, their deletion waits for all devices too.
    const hasOnlyNotes = group === 'anywhere' && isOver && notes.length > 0 && usage.unused.home.length === 0;
    if (unused.length === 0 && !hasOnlyNotes) {
      const listed = notes.find(({ kind, isAtHome }) => kind === 'unused' && isAtHome === (group === 'home'));
      if (listed === undefined) return 'used';
      const noted = parseOrNull(PARTS_NOTE, (await this.#parts.reachableNote(listed.key))?.facts);
      if (stillUnused(noted?.parts ?? [], unused, usage).length === 0) {
        await this.#parts.remove([listed.key]);
        return 'used';
      }
      if (group === 'anywhere') return 'waiting';
    }
    if (isUrgent && absent.size === 0) return unused;
    return absent.size > UNHEARD_MAX ? 'waiting' : this.#awaitDevices(id, group, unused, usage);
  }

  /** Removes the online devices from `unheard` in the group's `unused` note. */
  async #awaitDevices(id: string, group: Group, unused: readonly string[], usage: Usage): Promise<Due> {
    const { notes, absent } = usage;
    const key = this.#unusedKey(id, group);
    // A device counts as seen only for the keys that were known then: their owners were online to take its writes.
    const known = notes.filter(({ kind, isAtHome }) => kind === 'key' && isAtHome).map(({ name }) => name);
    const users = group === 'home' ? noteFingerprint(known.toSorted().join()) : undefined;
    const note = await this.#parts.quorumNote(key);
    const noted = parseOrNull(PARTS_NOTE, note?.facts);
    const parts = stillUnused(noted?.parts ?? [], unused, usage);
    const isObsolete =
      noted === null || noted.users !== users || (parts.length === 0 && unused.length + noted.parts.length > 0);
    if (note === undefined || isObsolete) {
      await this.#parts.note(key, {
        parts: unused.slice(0, NOTED_PARTS_MAX).map(noteFingerprint),
        unheard: [...absent],
        users,
      });
      return 'waiting';
    }
    const { unheard, isChanged } = stillUnheard(this.#init, noted.unheard, absent);
    const ageMs = this.#init.earliestMs() - note.writtenAt;
    // Also rewrite a note dated far in the future, which would otherwise not expire for years.
    if (isChanged || parts.length < noted.parts.length || ageMs < -RESUMABLE_MS) {
      await this.#parts.note(key, { parts, unheard, users });
      return 'waiting';
    }
    if (unheard.length > 0 || ageMs < HOUR_MS) return 'waiting';
    const names = new Set(parts);
    const due = unused.filter((part) => names.has(noteFingerprint(part)));
    return due.length === 0 && parts.length > 0 ? 'waiting' : due;
  }

  #unusedKey(id: string, group: Group): string {
    return group === 'home' ? homeKey(this.#parts, id, 'unused', group) : noteKey(id, 'unused');
  }

  /**
   * Lists the parts before the holds, and the holds before the versions. A writer goes the other way, so a part that
   * is being added shows up in one of the later reads.
   * @returns `undefined` while a write is under way, if a history is too long to read, or if the file's home or one of
   * its keys has no quorum.
   */
  async #usage(id: string): Promise<Usage | undefined> {
    const known = await this.#parts.known(id, 2);
    const { notes: reachable, isWhole } = await listNotes(this.#parts, `${id}/`);
    const notes = isWhole ? reachable : await this.#withNotesAtHome(id, reachable);
    if (notes === undefined) return undefined;
    const holds = notes.filter((note) => note.kind === 'hold' && !this.#isOlder(note, RESUMABLE_MS));
    const absent = offlineMembers(this.#init);
    const used = await unlessUnreachable(this.#usedByVersions(id, notes, absent));
    if (used === undefined) return undefined;
    const isOver = isWhole && known.isWhole && used.size === 0 && holds.length === 0;
    const resumable = new Set(holds.map(({ name }) => name));
    const [home, others]: [string[], string[]] = [[], []];
    for (const part of known.parts) {
      const generation = generationOf(part);
      if (resumable.has(generation)) used.add(part.key);
      else if (!used.has(part.key)) (hasNotesAtHome(generation) ? home : others).push(part.key);
    }
    const anywhere = isWhole || others.length === 0 ? others : undefined;
    return {
      notes,
      unused: { home, anywhere },
      settled: new Set([...used, ...known.deleted]),
      hasAllParts: known.isWhole,
      isOver,
      absent,
    };
  }

  /** Completes a partial listing by all notes at home. Returns `undefined` if that partition has no quorum. */
  async #withNotesAtHome(id: string, reachable: readonly ListedNote[]): Promise<readonly ListedNote[] | undefined> {
    if (this.#init.hasOlderWriter()) return undefined;
    const { notes, isWhole } = await listNotes(this.#parts, `${id}/`, {
      partition: homePartitionOf(id, this.#parts.partitions),
    });
    return isWhole
      ? [...reachable.filter(({ isAtHome }) => !isAtHome), ...notes.filter(({ isAtHome }) => isAtHome)]
      : undefined;
  }

  /** @param absent Collects the members that did not report their history. */
  async #usedByVersions(
    id: string,
    notes: readonly ListedNote[],
    absent: Set<string>,
  ): Promise<Set<string> | undefined> {
    for (const { key } of notes.filter((note) => note.kind === 'hold' && !this.#isOlder(note, HOUR_MS)))
      if (parseOrNull(HOLD_NOTE, (await this.#parts.quorumNote(key))?.facts)?.isPaused !== true) return undefined;
    const used = new Set<string>();
    const keyNotes = notes.filter(({ kind }) => kind === 'key');
    for (const { key, name } of keyNotes) {
      const user = parseOrNull(KEY_NOTE, (await this.#parts.quorumNote(key))?.facts);
      if (user === null) continue;
      const versions = await versionsUnder(this.#init.engine, user, 'quorum', { sloppy: false });
      if (!versions.isWhole) return undefined;
      for (const member of versions.silent) absent.add(member);
      const parts = distinctFileParts(versions.manifests, id);
      for (const part of parts) used.add(part.key);
      // Release 0.3 wrote this note outside the home.
      const isScattered = !keyNotes.some((note) => note.name === name && note.isAtHome);
      if (isScattered && parts.map(generationOf).some(hasNotesAtHome)) await noteUser(this.#parts, id, user);
    }
    return used;
  }

  /** Announces the deletion, and then deletes the parts that are still unused (`ChunkedLayout.keep`). */
  async #delete(id: string, group: Group, keys: readonly string[]): Promise<void> {
    const going = homeKey(this.#parts, id, 'going', newId());
    // Wall time, because the monotonic clock may stop while a laptop sleeps.
    const untilMs = this.#parts.clock.wallMs() + DELETING_MS_MAX;
    await this.#parts.note(going, { parts: keys.map(noteFingerprint) }, 'quorum');
    try {
      const unused = new Set((await this.#usage(id))?.unused[group]);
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

/** Filters the fingerprints of an `unused` note. A part that may be on offline devices stays. */
function stillUnused(noted: readonly string[], unused: readonly string[], { settled, hasAllParts }: Usage): string[] {
  const names = new Set([...(hasAllParts ? unused : settled)].map(noteFingerprint));
  return noted.filter((name) => (hasAllParts ? names.has(name) : !names.has(name)));
}
