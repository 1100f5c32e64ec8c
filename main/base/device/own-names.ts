/**
 * The names of this device and its user. They are kept in a file beside the store, so they survive a change of store or
 * team. `--name` applies to one run only, whereas `--person` is saved.
 *
 *     device   --name, else the saved name, else the host name
 *     person   --person ("" clears it), else the saved name, else none
 */
import { isDeepStrictEqual } from 'node:util';
import * as v from 'valibot';
import { isPersonName } from '../../../p2p/index.ts';
import { storedNameSchema } from '../formats/schemas.ts';
import type { StartOptions } from './options.ts';
import { openSettings, type SettingsFile } from './settings-file.ts';
import type { DataFiles } from '../runtime/data-files.ts';

const form = v.object({
  name: v.exactOptional(storedNameSchema),
  person: v.exactOptional(v.pipe(v.string(), v.check(isPersonName))),
  formerPerson: v.exactOptional(v.pipe(v.string(), v.check(isPersonName))),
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
  readonly samePerson?: boolean;
}

export class OwnNames {
  readonly #file: SettingsFile<Kept>;
  #kept: Kept;
  #now: Names;

  private constructor(file: SettingsFile<Kept>, now: Names) {
    this.#file = file;
    this.#kept = file.value ?? {};
    this.#now = now;
  }

  static async open(files: DataFiles, start: Pick<StartOptions, 'name' | 'isNamed' | 'person'>): Promise<OwnNames> {
    const file = await openSettings(files, 'names.json', form);
    const name = start.isNamed ? start.name : (file.value?.name ?? start.name);
    const names = new OwnNames(file, { name, person: file.value?.person });
    if (start.person !== undefined && start.person !== names.current.person)
      await names.save({ person: start.person }, names.formerPerson ?? names.current.person);
    return names;
  }

  get unreadable(): readonly string[] {
    return this.#file.unreadable();
  }

  /** The name that `--person` replaced. It stays on disk until the next `save`, so that a failed start keeps it. */
  get formerPerson(): string | undefined {
    return this.#kept.formerPerson;
  }

  get current(): Names {
    return this.#now;
  }

  /** Returns the names that this change would produce, without applying it. */
  with({ name = this.#now.name, person }: NameChange): Names {
    return { name, person: person === undefined ? this.#now.person : (person ?? undefined) };
  }

  /** Applies the change immediately, and resolves when it is on disk. */
  async save(change: NameChange, formerPerson?: string): Promise<void> {
    this.#now = this.with(change);
    const { person } = this.#now;
    const name = change.name ?? this.#kept.name;
    const kept = {
      ...(name !== undefined && { name }),
      ...(person !== undefined && { person }),
      ...(formerPerson !== undefined && { formerPerson }),
    };
    if (isDeepStrictEqual(kept, this.#kept)) return;
    await this.#file.write(kept);
    this.#kept = kept;
  }
}
