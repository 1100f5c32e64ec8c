/**
 * Finds out which keys of an import are new. One page of a listing answers this for many keys, whereas reads would
 * query every owner for each key. A listing consults as many owners as a read, so it is equally reliable.
 *
 *     keys of a batch    a b · d e f g       sorted, as most files are
 *     the page          [a · c d]            within the page: b is new; a and d are read
 *                                            beyond it: e, f and g are read
 *
 * A page is reused for a few batches. A concurrent write is not overwritten: it becomes a sibling.
 */
import { PARTS_BUCKET, type ListOutcome } from '../../../p2p/index.ts';
import type { Engine } from './engine.ts';
import type { KeyName } from '../../contract/index.ts';

/** With fewer keys, a listing costs as much as it saves. */
const KEYS_MIN = 8;
const GOOD_FOR_MS = 2_000;
/** Batches to skip after a useless listing, where the keys already existed or were far apart. */
const SKIPPED_BATCHES = 16;

interface Page {
  readonly bucket: string;
  readonly lookedMs: number;
  /** The exclusive start of the page's key range. */
  readonly after: string;
  /** The end of the range; `undefined` at the end of the bucket. */
  readonly to: string | undefined;
  /** Existing keys, and keys already reported as new. */
  readonly there: Set<string>;
}

export class NewKeys {
  readonly #engine: Engine;
  readonly #note: (page: ListOutcome) => void;
  #page: Page | undefined;
  #restsFor = 0;

  /** @param note Receives each page, which may lack writes from offline devices. */
  constructor(engine: Engine, note: (page: ListOutcome) => void) {
    this.#engine = engine;
    this.#note = note;
  }

  /** Returns the keys that are known to have neither a value nor a tombstone. Reports each key as new only once. */
  async among(names: readonly KeyName[]): Promise<ReadonlySet<KeyName>> {
    const [name] = names;
    if (
      name === undefined ||
      name.bucket === PARTS_BUCKET ||
      names.length < KEYS_MIN ||
      names.some(({ bucket }) => bucket !== name.bucket)
    )
      return new Set();
    const known = this.#newInPage(names);
    if (2 * known.size >= names.length) return known;
    if (this.#restsFor > 0) {
      this.#restsFor -= 1;
      return known;
    }
    this.#page = await this.#fetchPage(names);
    const found = new Set([...known, ...this.#newInPage(names.filter((one) => !known.has(one)))]);
    if (2 * found.size < names.length) this.#restsFor = SKIPPED_BATCHES;
    return found;
  }

  #newInPage(names: readonly KeyName[]): ReadonlySet<KeyName> {
    const page = this.#page;
    if (page === undefined || this.#engine.clock.nowMs() - page.lookedMs >= GOOD_FOR_MS) return new Set();
    const { bucket, after, to, there } = page;
    const isTold = ({ key }: KeyName): boolean =>
      compareBytes(key, after) > 0 && (to === undefined || compareBytes(key, to) < 0) && !there.has(key);
    const found = names.filter((name) => name.bucket === bucket && isTold(name));
    for (const { key } of found) there.add(key);
    return new Set(found);
  }

  async #fetchPage(names: readonly KeyName[]): Promise<Page | undefined> {
    const lookedMs = this.#engine.clock.nowMs();
    const [first] = names.toSorted((a, b) => compareBytes(a.key, b.key));
    if (first === undefined) return undefined;
    const { bucket } = first;
    const after = withoutLast(first.key);
    const page = await this.#engine.execute({
      kind: 'list',
      bucket,
      prefix: '',
      limit: 2 * names.length,
      withDeleted: true,
      isThorough: true,
      ...(after !== '' && { after }),
    });
    if (page.kind !== 'listed' || page.partial.length > 0 || page.isMaybeStale === true) return undefined;
    this.#note(page);
    return { bucket, lookedMs, after, to: page.next, there: new Set(page.entries.map(({ key }) => key)) };
  }
}

/** Returns a string that sorts just before the key. */
function withoutLast(key: string): string {
  return Array.from(key).slice(0, -1).join('');
}

function compareBytes(a: string, b: string): number {
  return Buffer.compare(Buffer.from(a), Buffer.from(b));
}
