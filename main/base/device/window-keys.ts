/**
 * The keys with which windows encrypt their drafts. The current key derives from the data key. A browser may be closed
 * while encryption is switched off, so `window-keys.json` keeps the former keys. It lies outside the store, which is
 * archived when the device leaves its team.
 */
import { join } from 'node:path';
import * as v from 'valibot';
import type { WindowKeys } from '../../contract/device/desktop.ts';
import type { DataFiles } from '../runtime/data-files.ts';
import { savedFile, savedValueOrUndefined, type SavedFile } from '../runtime/saved.ts';

const schema = v.object({ version: v.literal(1), former: v.array(v.pipe(v.string(), v.regex(/^[\w+/]{43}=$/))) });

export class WindowKeyring {
  readonly #files: DataFiles;
  readonly #file: SavedFile<v.InferOutput<typeof schema>>;
  #keys: WindowKeys = { current: null, former: [] };

  constructor(files: DataFiles) {
    this.#files = files;
    this.#file = savedFile(files, join(files.dir, 'window-keys.json'), { schema }, { mode: 0o600 });
  }

  /** `undefined` on a device that has never been encrypted. */
  get keys(): WindowKeys | undefined {
    return this.#keys.current === null && this.#keys.former.length === 0 ? undefined : this.#keys;
  }

  /** Call at the start and after each conversion. Windows must not get the key of a conversion that can still fail. */
  async load(): Promise<void> {
    const former = savedValueOrUndefined(await this.#file.read())?.former ?? this.#keys.former;
    this.#keys = { current: this.#files.key?.subkey('window', 'storage').toString('base64') ?? null, former };
  }

  /** Saves the current key, if there is one. This must succeed before encryption is switched off. */
  async keepCurrent(): Promise<void> {
    await this.load();
    const { current, former } = this.#keys;
    if (current !== null) await this.#file.write({ version: 1, former: [...new Set([...former, current])] });
  }
}
