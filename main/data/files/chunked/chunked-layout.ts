/**
 * Writes files of format 2, whose versions share parts:
 *
 *     version 1   G1/0   G1/512   G1/1030   G1/1500
 *     version 2   G1/0   G2/512   G1/1030   G1/1500      upload G2 stored one part
 *
 * Invariant: a manifest gets the key of a part either from a version that the writer can read, or by storing the part
 * under the writer's own generation. Content that returns after its versions are gone thus gets a new key, out of reach
 * of any pending deletion.
 */
import { ApiError } from '../../../contract/api-error.ts';
import type { KeyName } from '../../../contract/index.ts';
import { unlessUnreachable } from '../../../base/engine/outcomes.ts';
import { type Manifest, type Part, partNameOf, type StoredPart } from '../../../base/formats/manifest.ts';
import { parseOrNull } from '../../../base/formats/parse.ts';
import { t } from '../../../shared/messages/errors.ts';
import { newId } from '../file-ids.ts';
import { versionsUnder } from '../key-versions.ts';
import { HOUR_MS } from '../../../shared/time-of-day.ts';
import { asUploaded, type Keeping, type Kept, type Layout, type Upload, type UploadName } from '../layout.ts';
import { partGone, type Parts, type PartsEngine, PROMPT, type Reach } from '../parts.ts';
import { newGeneration } from './home.ts';
import {
  BROKE_NOTE,
  firstGoing,
  noteFingerprint,
  HOLD_NOTE,
  homeKey,
  type ListedNote,
  listNotes,
  notedParts,
  noteKey,
  noteUser,
} from './notes.ts';

/** A hold protects shared parts for an hour. An upload that has taken half as long checks them again. */
const RECHECK_AFTER_MS = HOUR_MS / 2;
/** How long a write waits for a deletion of its parts to finish or give up. */
const GOING_MS = 10_000;
const GOING_AGAIN_MS = 200;

export class ChunkedLayout implements Layout {
  readonly #engine: PartsEngine;
  readonly #parts: Parts;

  constructor(engine: PartsEngine, parts: Parts) {
    this.#engine = engine;
    this.#parts = parts;
  }

  /**
   * Resumes an upload, or prepares a new one. Writes no note.
   * @param start The prefix of the upload's generations. Without it, the upload cannot be resumed.
   * @param shares Makes the upload a new version of the key's newest file of this format, if there is one. Otherwise
   * all of its parts have one generation.
   */
  async open(name: KeyName, start: string | undefined, shares: boolean): Promise<Upload> {
    const versions = await this.#versions(name, PROMPT);
    const held = start === undefined ? undefined : await this.#findHold(start, shares ? versions : []);
    // A finished upload has no hold. If its client has missed the answer, a retry must produce the same manifest.
    const isOwn = (part: StoredPart): boolean => start !== undefined && generationOf(part).startsWith(start);
    const finished = versions.find(({ parts }) => (shares ? parts.some(isOwn) : parts.every(isOwn)));
    const [first] = shares ? [] : (finished?.parts ?? []);
    const generation = held?.name ?? (first === undefined ? newGeneration(start) : generationOf(first));
    const id = held?.id ?? (finished ?? (shares ? versions[0] : undefined))?.id;
    if (id === undefined) return { id: generation, generation, stored: [], shared: [] };

    const [{ parts: known, deleted, isWhole }, { notes }] = await Promise.all([
      this.#parts.known(id, 2),
      listNotes(this.#parts, `${id}/`),
    ]);
    const there = new Set(known.map(({ key }) => key));
    const unused = await notedParts(this.#parts, notes, ['unused', 'going']);
    const shared = distinctFileParts(versions, id).filter(
      ({ key }) =>
        (there.has(key) || !(isWhole || deleted.has(key))) && (unused.size === 0 || !unused.has(noteFingerprint(key))),
    );
    const own = [...(shares ? shared.filter(isOwn) : []), ...known.filter((part) => generationOf(part) === generation)];
    const { stored } = asUploaded(own);
    const broke = notes.filter(({ kind, name }) => kind === 'broke' && start !== undefined && name.startsWith(start));
    const reached = await this.#reached(broke, shared);
    const places = new Map([...stored, ...reached.shared].map((part) => [`${part.offset} ${part.key}`, part]));
    return {
      id,
      generation,
      shared,
      stored: [...places.values()].toSorted((a, b) => a.offset - b.offset),
      rest: asUploaded(known.filter(({ key }) => key === reached.rest)).rests[0],
    };
  }

  begin({ id, generation }: UploadName): Promise<void> {
    return this.#parts.note(homeKey(this.#parts, id, 'hold', generation), {});
  }

  /**
   * Records how far an interrupted attempt got. Its hold then protects only the upload's own parts.
   * @param parts The file's parts so far.
   * @param rest The key of the bytes after them.
   */
  async pause({ id, generation }: UploadName, parts: readonly Part[], rest: string | undefined): Promise<void> {
    const shared = parts.flatMap((part) =>
      generationOf(part) === generation ? [] : [[part.offset, noteFingerprint(part.key)]],
    );
    await this.#parts.note(noteKey(id, 'broke', generation), { shared, rest });
    await this.#parts.note(homeKey(this.#parts, id, 'hold', generation), { isPaused: true });
  }

  async abandon(name: KeyName, { id, generation }: UploadName): Promise<void> {
    // The collector finds a file by its notes, so one must remain.
    await noteUser(this.#parts, id, name);
    await this.#parts.note(homeKey(this.#parts, id, 'hold', generation), undefined);
  }

  /**
   * Renews an upload's hold, and ties it to the manifest that `keep` will be given.
   * @param tookMs The wall time since `begin`.
   * @throws ApiError `NOT_FOUND` if the versions that had the shared parts are gone.
   */
  async finish(name: KeyName, { id, generation }: UploadName, manifest: Manifest, tookMs: number): Promise<void> {
    await this.#parts.note(homeKey(this.#parts, id, 'hold', generation), { result: resultOf(manifest) });
    if (tookMs < RECHECK_AFTER_MS) return;
    const named = new Set(distinctFileParts(await this.#versions(name), id).map(({ key }) => key));
    if (manifest.parts.some((part) => generationOf(part) !== generation && !named.has(part.key)))
      throw new ApiError('NOT_FOUND', t.phrase('uploadExpired'));
  }

  /**
   * The writer stores a hold and then looks for deletions. The collector stores its deletion and then looks for holds
   * and versions. At least one of them sees the other.
   */
  async keep({ name, manifest, put }: Keeping): Promise<Kept> {
    const { id } = manifest;
    const guard = homeKey(this.#parts, id, 'hold', newId());
    try {
      await Promise.all([this.#parts.note(guard, {}), noteUser(this.#parts, id, name)]);
      const notes = await this.#awaitDeletions(manifest);
      await this.#parts.mustBeThere(manifest);
      const uploads = await this.#findUploadHolds(
        manifest,
        notes.filter(({ key }) => key !== guard),
      );
      if (uploads.length === 0) return await put();

      const unfinished = notes.filter(({ kind }) => kind === 'hold' || kind === 'scarce');
      const unverified = new Set(unfinished.map((note) => note.name));
      const kept = await put((part) => unverified.has(generationOf(part)));
      // If this fails, the hold expires.
      await this.#release(manifest, uploads, notes, kept).catch(() => undefined);
      return kept;
    } finally {
      await this.#parts.note(guard, undefined).catch(() => undefined);
    }
  }

  /** The format 2 versions of a key. Unreachable versions only cost the sharing of their parts. */
  async #versions(name: KeyName, reach: Reach = {}): Promise<readonly Manifest[]> {
    const ask = (r: 'quorum' | 'one') => unlessUnreachable(versionsUnder(this.#engine, name, r, reach));
    const versions = (await ask('quorum')) ?? (await ask('one'));
    return versions?.manifests.filter(({ format }) => format === 2) ?? [];
  }

  /** Reads the newest of an upload's `broke` notes. Parts that are no longer in `usable` are left out. */
  async #reached(
    notes: readonly ListedNote[],
    usable: readonly StoredPart[],
  ): Promise<{ readonly shared: readonly Part[]; readonly rest?: string | undefined }> {
    const [newest] = notes.toSorted((a, b) => b.writtenAt - a.writtenAt);
    const broke =
      newest === undefined ? null : parseOrNull(BROKE_NOTE, (await this.#parts.reachableNote(newest.key))?.facts);
    if (broke === null) return { shared: [] };
    const parts = new Map(usable.map((part) => [noteFingerprint(part.key), part]));
    const shared = broke.shared.flatMap(([offset, name]) => {
      const part = parts.get(name);
      return part === undefined ? [] : { ...part, offset };
    });
    return { shared, rest: broke.rest };
  }

  /** The id of a new file is its first generation, so it begins with `start` too. */
  async #findHold(start: string, versions: readonly Manifest[]): Promise<ListedNote | undefined> {
    for (const prefix of new Set([start, ...versions.map(({ id }) => `${id}/hold/${start}`)])) {
      const { notes } = await listNotes(this.#parts, prefix);
      const hold = notes.find(({ kind, name }) => kind === 'hold' && name.startsWith(start));
      if (hold !== undefined) return hold;
    }
    return undefined;
  }

  /** Returns the file's notes once no deletion affects the manifest. @throws ApiError `NOT_FOUND`. */
  async #awaitDeletions(manifest: Manifest): Promise<readonly ListedNote[]> {
    for (const untilMs = this.#parts.clock.nowMs() + GOING_MS; ; await this.#parts.clock.sleep(GOING_AGAIN_MS)) {
      const { notes } = await listNotes(this.#parts, `${manifest.id}/`);
      const index = await firstGoing(this.#parts, notes, manifest);
      if (index < 0) return notes;
      if (this.#parts.clock.nowMs() > untilMs) throw partGone(manifest, index);
    }
  }

  /** Returns the holds of the uploads that produced this manifest. A copy or a restore has none. */
  async #findUploadHolds(manifest: Manifest, notes: readonly ListedNote[]): Promise<readonly ListedNote[]> {
    const holds = notes.filter(({ kind }) => kind === 'hold');
    const read = await Promise.all(holds.map(({ key }) => this.#parts.reachableNote(key)));
    const result = resultOf(manifest);
    const finished = holds.filter((_, at) => parseOrNull(HOLD_NOTE, read[at]?.facts)?.result === result);
    // An upload that began under release 0.3 has a second hold outside the home.
    return holds.filter((hold) => finished.some(({ name }) => name === hold.name));
  }

  /** Ends the uploads. Later versions count the copies of their parts only if a scarce note tells them to. */
  async #release(
    { id, parts }: Manifest,
    uploads: readonly ListedNote[],
    notes: readonly ListedNote[],
    { isScarce }: Kept,
  ): Promise<void> {
    const generations = new Set(parts.map(generationOf));
    if (isScarce) for (const { name } of uploads) await this.#parts.note(noteKey(id, 'scarce', name), {});
    for (const { key } of uploads) await this.#parts.note(key, undefined);
    const verified = isScarce ? [] : notes.filter(({ kind, name }) => kind === 'scarce' && generations.has(name));
    if (verified.length === 0) return;
    const named = new Set(parts.map(({ key }) => key));
    const others = asUploaded((await this.#parts.known(id, 2)).parts).stored.filter(({ key }) => !named.has(key));
    for (const { key, name } of verified)
      if (await this.#parts.haveCopies(others.filter((part) => generationOf(part) === name)))
        await this.#parts.note(key, undefined);
  }
}

export function generationOf({ key }: StoredPart): string {
  return partNameOf(key)?.generation ?? '';
}

/** The distinct parts of a file's versions, those of the newest version first. */
export function distinctFileParts(versions: readonly Manifest[], id: string): readonly StoredPart[] {
  return [...new Map(versions.flatMap((version) => (version.id === id ? version.parts.map(byKey) : []))).values()];
}

function byKey(part: StoredPart): readonly [string, StoredPart] {
  return [part.key, part];
}

function resultOf({ parts }: Manifest): string {
  return noteFingerprint(parts.map(({ key }) => key).join());
}
