/**
 * The names of this device and its user. They are kept in a file beside the store, so they survive a change of store or
 * team. `--name` applies to one run only, whereas `--person` is saved.
 *
 *     device   --name, else the saved name, else the host name
 *     person   --person ("" clears it), else the saved name, else none
 */
import { join } from 'node:path';
import * as v from 'valibot';
import { MEMBER_NAME_BYTES_MAX } from '../../../p2p/bounds.ts';
import { isPersonName } from '../../../p2p/index.ts';
import { writeDurably } from '../../../p2p/libp2p/keys/durable-file.ts';
import { isTitle } from '../formats/names.ts';
import { readIfExists } from './data-dir.ts';
import type { StartOptions } from './options.ts';

const NAMES_FILE = 'names.json';
const form = v.object({
  name: v.exactOptional(
    v.pipe(
      v.string(),
      v.check((text) => isTitle(text, MEMBER_NAME_BYTES_MAX)),
    ),
  ),
  person: v.exactOptional(v.pipe(v.string(), v.check(isPersonName))),
});

/** The saved names. */
type Kept = v.InferOutput<typeof form>;

export interface Names {
  readonly name: string;
  readonly person: string | undefined;
}

/** Omitted names stay unchanged. `null` clears the user's name. */
export interface NameChange {
  readonly name?: string;
  readonly person?: string | null;
}

export class OwnNames {
  readonly #path: string;
  #kept: Kept;
  #now: Names;

  private constructor(path: string, kept: Kept, now: Names) {
    this.#path = path;
    this.#kept = kept;
    this.#now = now;
  }

  static async open(dataDir: string, start: Pick<StartOptions, 'name' | 'isNamed' | 'person'>): Promise<OwnNames> {
    const path = join(dataDir, NAMES_FILE);
    const kept = keptIn(await readIfExists(path));
    const name = start.isNamed ? start.name : (kept.name ?? start.name);
    const names = new OwnNames(path, kept, { name, person: kept.person });
    if (start.person !== undefined) await names.save({ person: start.person });
    return names;
  }

  get current(): Names {
    return this.#now;
  }

  /** Returns the names that this change would produce, without applying it. */
  with({ name = this.#now.name, person }: NameChange): Names {
    return { name, person: person === undefined ? this.#now.person : (person ?? undefined) };
  }

  /** Applies the change immediately, and resolves when it is on disk. */
  async save(change: NameChange): Promise<void> {
    this.#now = this.with(change);
    const { person } = this.#now;
    const name = change.name ?? this.#kept.name;
    const kept = { ...(name !== undefined && { name }), ...(person !== undefined && { person }) };
    if (kept.name === this.#kept.name && kept.person === this.#kept.person) return;
    await writeDurably(this.#path, Buffer.from(`${JSON.stringify(kept)}\n`));
    this.#kept = kept;
  }
}

/** An unreadable file is ignored, so that the member can still start. */
function keptIn(bytes: Uint8Array | undefined): Kept {
  if (bytes === undefined) return {};
  try {
    return v.parse(form, JSON.parse(Buffer.from(bytes).toString('utf8')));
  } catch {
    return {};
  }
}
