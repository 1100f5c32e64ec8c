/** Lists the mirrors in a file beside the store, so that none ends unseen if the store is set aside or damaged. */
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import * as v from 'valibot';
import type { Store } from '../../../p2p/index.ts';
import { savedFile, savedValueOrUndefined, type SavedFile } from '../../base/runtime/saved.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { MIRROR_FORMAT, MIRROR_SETTINGS, savedSettings, type MirrorSettings } from './settings.ts';

const FILE = 'mirrors.json';
const FORMAT = 1;
const LISTED = v.pick(MIRROR_SETTINGS, ['id', 'team', 'bucket', 'dir', 'marks', 'marker', 'keepDates']);
const LIST = v.object({ version: v.literal(FORMAT), mirrors: v.array(LISTED) });

type Listed = v.InferOutput<typeof LISTED>;

/** Calls must not overlap. */
export class MirrorList {
  readonly #log: Scope['log'];
  readonly #store: Pick<Store, 'meta' | 'commit'>;
  readonly #file: SavedFile<v.InferOutput<typeof LIST>>;

  constructor({ files, log }: Scope, dataDir: string, store: Pick<Store, 'meta' | 'commit'>) {
    this.#log = log;
    this.#store = store;
    this.#file = savedFile(files, join(dataDir, FILE), { schema: LIST, version: ['version', FORMAT] }, { mode: 0o600 });
  }

  /** Copies the store's mirrors to the file, and returns the mirrors of both. Those that the store lacks are `isReset`. */
  async update(): Promise<readonly MirrorSettings[]> {
    const listed = await this.#read();
    const all = new Map<string, MirrorSettings>(
      listed.map((one) => [one.id, { ...one, format: MIRROR_FORMAT, deleted: [], isReset: 'paused' }]),
    );
    for (const [id, read] of await savedSettings(this.#store).all())
      if ('value' in read) all.set(id, read.value);
      else if (!all.has(id))
        this.#log('error', 'A mirror was not resumed, because its settings are unreadable.', { id });
    const mirrors = [...all.values()].map((settings) => v.parse(LISTED, settings));
    // A mirror also runs on a full disk. The next start tries again.
    if (!isDeepStrictEqual(mirrors, listed))
      await this.#write(mirrors).catch((err: unknown) => this.#log('warn', `${FILE} could not be written.`, { err }));
    return [...all.values()];
  }

  /** Call this before the mirror's rows are erased. */
  async remove(id: string): Promise<void> {
    const listed = await this.#read();
    if (listed.some((one) => one.id === id)) await this.#write(listed.filter((one) => one.id !== id));
  }

  async #read(): Promise<readonly Listed[]> {
    return savedValueOrUndefined(await this.#file.read())?.mirrors ?? [];
  }

  #write(mirrors: Listed[]): Promise<void> {
    return mirrors.length === 0 ? this.#file.remove() : this.#file.write({ version: FORMAT, mirrors });
  }
}
