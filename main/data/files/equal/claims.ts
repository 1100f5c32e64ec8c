/**
 * Records which keys use a file of format 1, by notes in the parts bucket:
 *
 *     file/ID/hash of a key   {"bucket", "key", "state"}, written before the first part
 *     file/ID/going           present while the parts are being deleted
 */
import * as v from 'valibot';
import type { KeyName } from '../../../contract/index.ts';
import { hashOfName, type Note, type Parts } from '../parts.ts';

/**
 * `coming`: an upload, an import or a copy is under way. `kept`: the file was written under the key. `unused`: the collector found no
 * version that refers to it.
 */
export type OwnerState = 'coming' | 'kept' | 'unused';

/** A key whose versions may refer to the file. */
export interface Owner extends KeyName {
  readonly state: OwnerState;
  /** For `unused`: the members that were offline at every sweep since, and may have reused the file. */
  readonly unheard?: readonly string[] | undefined;
  /** Unix time in ms, by the writer's clock. */
  readonly writtenAt: number;
}

/** Deletion is abandoned if the final check for users of the file takes longer, since its result may be stale. */
const LOOK_MS_MAX = 5_000;
/** How long a file that is being deleted may still have all of its parts. */
const GOING_MS = 2 * LOOK_MS_MAX;
const GOING_AGAIN_MS = 200;

const OWNER = v.object({
  bucket: v.string(),
  key: v.string(),
  state: v.picklist(['coming', 'kept', 'unused']),
  unheard: v.optional(v.array(v.string())),
});

export class Claims {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Records how a key uses a file. */
  async claim(id: string, { bucket, key }: KeyName, state: OwnerState, unheard?: readonly string[]): Promise<void> {
    await this.#parts.note(ownerKey(id, { bucket, key }), { bucket, key, state, unheard });
  }

  /** Reads the claim, the record that key `name` uses file `id`. Returns `undefined` if no reachable device has it. */
  async readFileClaim(id: string, name: KeyName): Promise<Owner | undefined> {
    return ownerIn(await this.#parts.reachableNote(ownerKey(id, name)));
  }

  /** True if the file definitely has no claims or other metadata, so that no collector will delete its parts. */
  async isUnknown(id: string): Promise<boolean> {
    const { entries, isWhole } = await this.#parts.list(`file/${id}/`);
    return entries.length === 0 && isWhole;
  }

  /**
   * Finds the id of a file that is in use.
   * @param start The id or its prefix.
   */
  async inUse(start: string): Promise<string | undefined> {
    for (const { key } of (await this.#parts.list(`file/${start}`)).entries) {
      const [, id = ''] = key.split('/');
      const owner = ownerIn(await this.#parts.reachableNote(key));
      if (owner !== undefined && owner.state !== 'unused') return id;
    }
    return undefined;
  }

  /** Lists the claims known to the reachable devices. @throws ApiError if one cannot be read. */
  async owners(id: string): Promise<readonly Owner[]> {
    const owners: Owner[] = [];
    for (const { key } of (await this.#parts.list(`file/${id}/`)).entries) {
      const owner = ownerIn(await this.#parts.quorumNote(key));
      if (owner !== undefined) owners.push(owner);
    }
    return owners;
  }

  /**
   * Deletes a file's parts. A writer stores its claim on the file and then checks for the deletion marker; deletion
   * does the reverse, so at least one sees the other. Claims are deleted last, and only if still unused, so that the
   * next sweep finds an interrupted deletion.
   */
  async drop(id: string): Promise<void> {
    const beganMs = this.#parts.clock.nowMs();
    await this.#parts.note(goingKey(id), { isGoing: true });
    const isUsed = (await this.owners(id)).some(({ state }) => state !== 'unused');
    if (isUsed || this.#parts.clock.nowMs() - beganMs > LOOK_MS_MAX) return this.#parts.remove([goingKey(id)]);
    const { entries, isWhole } = await this.#parts.list(`part/${id}/`);
    await this.#parts.remove(entries.map(({ key }) => key));
    if (!isWhole) return;
    // Delete the deletion marker before the claims. A file without claims is never swept again, so the marker would
    // remain.
    await this.#parts.remove([goingKey(id)]);
    for (const { key } of (await this.#parts.list(`file/${id}/`)).entries) {
      const state = ownerIn(await this.#parts.quorumNote(key))?.state ?? 'unused';
      if (state === 'unused') await this.#parts.remove([key]);
    }
  }

  /**
   * Call this after claiming a file. It waits until any deletion that missed the claim has removed a part or given up.
   */
  async awaitPendingDeletion(id: string): Promise<void> {
    const untilMs = this.#parts.clock.nowMs() + GOING_MS;
    while ((await this.#parts.reachableNote(goingKey(id))) !== undefined && this.#parts.clock.nowMs() < untilMs)
      await this.#parts.clock.sleep(GOING_AGAIN_MS);
  }
}

function ownerKey(id: string, name: KeyName): string {
  return `file/${id}/${hashOfName(name)}`;
}

function goingKey(id: string): string {
  return `file/${id}/going`;
}

function ownerIn(note: Note | undefined): Owner | undefined {
  const checked = v.safeParse(OWNER, note?.facts);
  return note !== undefined && checked.success ? { ...checked.output, writtenAt: note.writtenAt } : undefined;
}
