/**
 * Lets a kept folder follow a rename. Members see a rename only as the moves of its keys, so a folder counts as renamed
 * once it is empty and its keys have moved, with their names, to a folder that had nothing in it before.
 */
import type { KeyName } from '../../../contract/index.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { MOVED_TYPE } from '../../../base/formats/values.ts';
import { keyId } from '../../../shared/same-key.ts';
import type { Choices } from './choices.ts';
import { type Folder, pagesOf } from './pages.ts';

/** A rename that has moved no key for this long is over. */
const QUIET_MS = 60_000;

export class Renames {
  readonly #engine: Pick<Engine, 'execute' | 'clock'>;
  readonly #choices: Choices;
  readonly #candidates = new Map<string, { readonly from: Folder; readonly to: Folder }>();
  /** Keys that have left a kept folder. They are not evicted while the folder may still follow them. */
  readonly #held = new Set<string>();
  #movedMs = 0;

  constructor(engine: Pick<Engine, 'execute' | 'clock'>, choices: Choices) {
    this.#engine = engine;
    this.#choices = choices;
  }

  holds(name: KeyName): boolean {
    return this.#held.size > 0 && this.#held.has(keyId(name));
  }

  /** Call when a key has moved. */
  moved(from: KeyName, to: KeyName): void {
    for (const prefix of this.#choices.prefixesOf(from)) {
      const rest = from.key.slice(prefix.length);
      const folder = { bucket: to.bucket, prefix: to.key.slice(0, to.key.length - rest.length) };
      const isFolder = folder.prefix === '' || folder.prefix.endsWith('/');
      const isInside = to.bucket === from.bucket && to.key.startsWith(prefix);
      if (!to.key.endsWith(rest) || !isFolder || isInside) continue;
      const id = keyId({ bucket: from.bucket, key: prefix });
      this.#candidates.set(id, { from: { bucket: from.bucket, prefix }, to: folder });
      this.#held.add(keyId(to));
      this.#movedMs = this.#engine.clock.wallMs();
    }
  }

  /** Follows the renames that are complete. Returns true if the kept keys have changed. */
  async settle(): Promise<boolean> {
    if (this.#held.size === 0) return false;
    let hasChanged = false;
    for (const [id, { from, to }] of this.#candidates) {
      if (!(await this.#isRenamed(from, to))) continue;
      this.#candidates.delete(id);
      if (!this.#choices.prefixesOf({ bucket: from.bucket, key: from.prefix }).includes(from.prefix)) continue;
      await this.#choices.set(to, true);
      // A bucket may exist without keys, so it stays kept.
      if (from.prefix !== '') await this.#choices.set(from, false);
      hasChanged = true;
    }
    if (this.#candidates.size > 0 && this.#engine.clock.wallMs() - this.#movedMs < QUIET_MS) return hasChanged;
    this.#candidates.clear();
    this.#held.clear();
    return true;
  }

  async #isRenamed(from: Folder, to: Folder): Promise<boolean> {
    const moved = new Set<string>();
    let beganMs = Infinity;
    for await (const { entries, isWhole } of pagesOf(this.#engine, from)) {
      if (!isWhole || entries.some(({ live }) => live > 0)) return false;
      for (const { key, writtenAt } of entries.filter(({ contentType }) => contentType === MOVED_TYPE)) {
        moved.add(key.slice(from.prefix.length));
        beganMs = Math.min(beganMs, writtenAt);
      }
    }
    for await (const { entries, isWhole } of pagesOf(this.#engine, to)) {
      const others = entries.filter(({ key, live }) => live > 0 && !moved.has(key.slice(to.prefix.length)));
      if (!isWhole || others.some(({ writtenAt }) => writtenAt < beganMs)) return false;
    }
    return true;
  }
}
