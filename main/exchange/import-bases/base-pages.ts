/**
 * Stores the bases of imports in `.ringleaf-imports`, one page for each group of keys:
 *
 *     BUCKET-HASH/SOURCE/JOB/PAGE-HASH    {version: 1, bucket, rank, at, revives?, bases, undone?}
 *     edits/EXPORT/JOB/PAGE-HASH          the same, with only the cells that were written (`export-edits.ts`)
 *     moves/ID                            a copy of a folder's move (`folder-moves/entries.ts`), for backups
 *
 * A key's base is the one in the page with the highest rank. A page is written once and then only loses bases, so
 * concurrent imports and restored backups need no merging.
 */
import * as v from 'valibot';
import type { Engine } from '../../base/engine/engine.ts';
import { everyKey } from '../../base/engine/every-key.ts';
import { isSetUp, setUp } from '../../base/engine/internal-buckets.ts';
import { type Keys, openKeys } from '../../base/engine/keys.ts';
import { parseJsonOrNull } from '../../base/formats/parse.ts';
import { IMPORTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { hashOfParts } from '../../base/formats/versions.ts';

/** Each source has its own bases, so that importing an export does not make the original files look changed. */
export type Source = 'files' | 'exported-files' | 'sheet' | 'exported-sheet';
/** Spreadsheets that carry the bases of an export have their own pages too. */
export type PageSource = Source | `based-${Source}`;
/** The pages that an import reads together. */
type PageGroup = { readonly bucket: string; readonly source: PageSource } | { readonly exportId: string };

const FORMAT = 1;
/** A page ends with the base that passes this size. Together they fit into a value. */
const PAGE_BYTES = 256 * 1024;

const BASE = v.object({
  /** The key that the source names. */
  key: v.string(),
  origin: v.string(),
  /** The key that the record had instead. */
  movedTo: v.exactOptional(v.object({ bucket: v.string(), key: v.string() })),
  /** The hash of the file, and those of its siblings. */
  files: v.exactOptional(v.array(v.string())),
  /** See `field-hashes.ts`. */
  fields: v.exactOptional(v.string()),
  /** The hash of the value that an import last wrote to a field, or none, where `fields` does not end with that. */
  written: v.exactOptional(v.string()),
});
const PAGE = v.object({
  version: v.literal(FORMAT),
  bucket: v.string(),
  rank: v.number(),
  /** The importer's wall time in ms. */
  at: v.number(),
  /** Absent if release 0.4 wrote the page: see `returned-rows.ts`. */
  revives: v.exactOptional(v.literal(true)),
  bases: v.array(BASE),
  /** The bases of the records that were deleted when the import was undone. One counts while its record is live. */
  undone: v.exactOptional(v.array(BASE)),
});

export type Base = v.InferOutput<typeof BASE>;
export type Page = Stored<v.InferOutput<typeof PAGE>>;

interface Stored<T> {
  readonly key: string;
  readonly context: string;
  readonly value: T;
}

export class BasePages {
  readonly #engine: Engine;
  readonly #keys: Keys;

  constructor(engine: Engine) {
    this.#engine = engine;
    this.#keys = openKeys(engine);
  }

  get exist(): boolean {
    return isSetUp(this.#engine, IMPORTS_BUCKET);
  }

  /** Lowest rank first. `isComplete` is false if too few devices have replied. */
  async ofGroup(group: PageGroup): Promise<{ readonly pages: readonly Page[]; readonly isComplete: boolean }> {
    let isComplete = true;
    const options = { prefix: prefixOf(group), onIncomplete: (): void => void (isComplete = false) };
    const pages = this.exist ? await readAll(this.#engine, IMPORTS_BUCKET, PAGE, options) : [];
    return { pages: pages.toSorted(({ value: a }, { value: b }) => a.rank - b.rank || a.at - b.at), isComplete };
  }

  /** The pages of spreadsheets whose keys pass `isWanted`, oldest first. */
  async ofSheets(isWanted: (key: string) => boolean = () => true): Promise<readonly Page[]> {
    const only = (key: string): boolean => key.includes('sheet/') && isWanted(key);
    const pages = this.exist ? await readAll(this.#engine, IMPORTS_BUCKET, PAGE, { only }) : [];
    return pages.toSorted(({ value: a }, { value: b }) => a.at - b.at);
  }

  async ofJob(job: string): Promise<readonly Page[]> {
    return this.exist ? readAll(this.#engine, IMPORTS_BUCKET, PAGE, { only: (key) => key.includes(`/${job}/`) }) : [];
  }

  async add(
    { bucket, group, job, rank }: { bucket: string; group: PageGroup; job: string; rank: number },
    all: readonly Base[],
  ): Promise<void> {
    await setUp(this.#engine, IMPORTS_BUCKET);
    const facts = { version: FORMAT, bucket, rank, at: this.#engine.clock.wallMs(), revives: true } as const;
    const bases: Base[] = [];
    let bytes = 0;
    for (const base of all) {
      bases.push(base);
      bytes += Buffer.byteLength(JSON.stringify(base));
      if (bytes < PAGE_BYTES && base !== all.at(-1)) continue;
      const key = `${prefixOf(group)}${job}/${hashOfParts(String(rank), base.key)}`;
      await this.write({ key, context: '', value: { ...facts, bases: bases.splice(0) } });
      bytes = 0;
    }
  }

  /** Deletes a page that has no bases. */
  async write({ key, context, value: page }: Page, bases = page.bases): Promise<void> {
    const isEmpty = bases.length + (page.undone?.length ?? 0) === 0;
    const value = isEmpty ? undefined : Buffer.from(JSON.stringify({ ...page, bases }));
    await this.#keys.write({ bucket: IMPORTS_BUCKET, key, context, value, contentType: 'application/json' });
  }
}

function prefixOf(group: PageGroup): string {
  return 'exportId' in group ? `edits/${group.exportId}/` : `${hashOfParts(group.bucket)}/${group.source}/`;
}

interface ReadOptions {
  readonly prefix?: string;
  readonly only?: (key: string) => boolean;
  /** Called if a key may be missing because devices are offline. */
  readonly onIncomplete?: () => void;
}

/** Reads the keys that begin with `prefix` and pass `only` from the reachable devices. Skips other formats. */
export async function readAll<T>(
  engine: Engine,
  bucket: string,
  schema: v.GenericSchema<unknown, T>,
  { prefix = '', only = () => true, onIncomplete }: ReadOptions = {},
): Promise<readonly Stored<T>[]> {
  const keys = openKeys(engine, { batched: true });
  const all: Stored<T>[] = [];
  const walk = everyKey(engine, {
    bucket,
    prefix,
    withDeleted: false,
    acceptsStale: true,
    requiresAllOwners: false,
    onAway({ partial, isMaybeStale = false }) {
      if (partial.length > 0 || isMaybeStale) onIncomplete?.();
    },
    only: ({ key }) => only(key),
    read: (key) => keys.read({ bucket, key }),
  });
  for await (const { key, found } of walk) {
    if (found.context === '') onIncomplete?.();
    const value = parseJsonOrNull(schema, Buffer.from(found.siblings[0]?.value ?? []).toString());
    if (value !== null) all.push({ key, context: found.context, value });
  }
  return all;
}
