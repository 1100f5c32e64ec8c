/** Finds a bucket's links without an index: lists it from its owners, and reads the notes and records that have changed. */
import type { IndexEntry, ReadOutcome } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { listPages } from '../../base/engine/every-key.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { isFile, languageOf } from '../../shared/content-type.ts';
import { mapLimit } from '../../shared/each-limit.ts';
import type { KnownKey } from '../../shared/links/graph.ts';
import { mayHaveLinks } from '../../shared/links/scan.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import type { Search } from '../search/search.ts';
import { decodeValueText, type Value } from '../search/texts.ts';

export interface ScanRequest {
  readonly bucket: string;
  /** The field of the bucket's body column. */
  readonly body: string | undefined;
  /** A bucket with more keys is not read. */
  readonly keysMax: number;
  /** Neither counts nor returns the keys whose type cannot have links. */
  readonly sourcesOnly?: boolean;
  /** Requires so many owners that the listing has every acknowledged write. */
  readonly needsQuorum: boolean;
  /** Lists and reads from all online owners, and fails if a write of another ring may be missing. */
  readonly isThorough?: boolean;
  /** Leaves out the partitions whose owners are all offline, instead of failing. */
  readonly reachableOnly?: boolean;
}

export type ScanResult = readonly KnownKey[] | 'too-large' | 'unreachable';
type KeyLinks = Pick<KnownKey, 'links' | 'aliases'>;

const NO_LINKS: KeyLinks = { links: [], aliases: [] };

export class BucketScans {
  readonly #engine: Engine;
  readonly #search: Pick<Search, 'scan'>;
  /** The links that the last scan of each bucket found, by version and key. */
  readonly #last = new Map<string, Pick<ScanRequest, 'body'> & { readonly found: ReadonlyMap<string, KeyLinks> }>();
  /** A job wants proofs for dozens of files at once. Equal requests share a scan until it has begun. */
  readonly #turns = new Map<string, { readonly queue: SerialQueue; next?: Promise<ScanResult> | undefined }>();

  constructor(engine: Engine, search: Pick<Search, 'scan'>) {
    this.#engine = engine;
    this.#search = search;
  }

  scan(request: ScanRequest): Promise<ScanResult> {
    const id = JSON.stringify(request);
    const turn = this.#turns.getOrInsertComputed(id, () => ({ queue: new SerialQueue() }));
    return (turn.next ??= turn.queue.run(async () => {
      turn.next = undefined;
      return (await unlessUnreachable(this.#scan(request))) ?? 'unreachable';
    }));
  }

  async #scan(request: ScanRequest): Promise<ScanResult> {
    const { bucket, keysMax, sourcesOnly = false, needsQuorum, isThorough = false, reachableOnly = false } = request;
    const rows: IndexEntry[] = [];
    for await (const page of listPages(this.#engine, {
      bucket,
      prefix: '',
      isThorough: isThorough || needsQuorum || reachableOnly,
    })) {
      if (!reachableOnly && page.partial.length > 0 && page.isGainingCopy !== true) return 'unreachable';
      if (needsQuorum && (page.isMaybeStale === true || page.away !== undefined)) return 'unreachable';
      if (isThorough && page.unheard !== undefined) return 'unreachable';
      if (rows.push(...(sourcesOnly ? page.entries.filter(mayBeSource) : page.entries)) > keysMax) return 'too-large';
    }
    return this.#read(request, rows);
  }

  async #read(request: ScanRequest, rows: readonly IndexEntry[]): Promise<ScanResult> {
    const { bucket, body, needsQuorum, isThorough = false } = request;
    const access = openKeys(this.#engine, { batched: true, fallback: !needsQuorum });
    const last = this.#last.get(bucket);
    const before = last?.body === body ? last?.found : undefined;
    const found = new Map<string, KeyLinks>();
    const doubted = new Set<string>();
    const readLinks = async (key: string): Promise<KeyLinks> => {
      const read = await access.read({ bucket, key, policy: isThorough ? 'thorough' : 'available' });
      if (read.unheard !== undefined) doubted.add(key);
      return this.#linksIn(valuesIn(read), body);
    };
    const keys = await mapLimit(rows, UNSIZED_KEYS, async (row) => {
      const { key, hash, contentType } = row;
      if (!mayBeSource(row)) return { bucket, key, ...NO_LINKS, isFile: isFile(contentType) };
      const id = hash.toBase64() + key;
      const own = before?.get(id) ?? (await readLinks(key));
      if (!doubted.has(key)) found.set(id, own);
      return { bucket, key, ...own, isFile: isFile(contentType) && own === NO_LINKS };
    });
    this.#last.set(bucket, { body, found });
    return isThorough && doubted.size > 0 ? 'unreachable' : keys;
  }

  async #linksIn(values: readonly Value[], body: string | undefined): Promise<KeyLinks> {
    const texts = values.map(decodeValueText);
    if (!texts.some(({ text = '', contentType }) => mayHaveLinks(text, contentType))) return NO_LINKS;
    const { links, aliases } = await this.#search.scan(values, body);
    return { links, aliases };
  }
}

export function valuesIn({ siblings }: ReadOutcome): readonly Value[] {
  return siblings.flatMap(({ value, contentType }) => (value === undefined ? [] : [{ bytes: value, contentType }]));
}

/** A listing shows only the type of the newest sibling. */
function mayBeSource({ contentType, live }: IndexEntry): boolean {
  return live > 1 || languageOf(contentType) !== 'text';
}
