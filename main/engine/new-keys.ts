/**
 * Which keys of an import are new. A page of a list tells it of many, where a read of each key would ask every
 * device for each. The page hears as many owners as such a read, so it knows as much.
 *
 *     keys of a wave     a b · d e f g       sorted, as most files are
 *     the page          [a · c d]            up to where it ends: b is new; a and d are read
 *                                            behind it: e, f and g are read
 *
 * A page is good for a few waves. What somebody else writes meanwhile is not overwritten: then both versions stand.
 */
import { PARTS_BUCKET, type ListOutcome } from '../../p2p/index.ts';
import type { Engine } from './engine.ts';
import type { KeyName } from '../contract/index.ts';

/** For fewer keys a page costs as much as it saves. */
const KEYS_MIN = 8;
const GOOD_FOR_MS = 2_000;
/** Waves without a look after one that was of no use: the keys are there already, or lie far apart. */
const REST_WAVES = 16;

interface Page {
  readonly bucket: string;
  readonly lookedMs: number;
  /** It tells of keys behind this, … */
  readonly after: string;
  /** … up to this one; `undefined`: to the end. */
  readonly to: string | undefined;
  /** Keys that are there, and those that were called new since. */
  readonly there: Set<string>;
}

export class NewKeys {
  readonly #engine: Engine;
  readonly #note: (page: ListOutcome) => void;
  #page: Page | undefined;
  #restsFor = 0;

  /** @param note Told of each page: it may lack writes of devices that are away. */
  constructor(engine: Engine, note: (page: ListOutcome) => void) {
    this.#engine = engine;
    this.#note = note;
  }

  /** Those of which no device keeps anything, not even a deletion; the others may be there. Tells each key once. */
  async among(names: readonly KeyName[]): Promise<ReadonlySet<KeyName>> {
    const [name] = names;
    if (
      name === undefined ||
      name.bucket === PARTS_BUCKET ||
      names.length < KEYS_MIN ||
      names.some(({ bucket }) => bucket !== name.bucket)
    )
      return new Set();
    const known = this.#told(names);
    if (2 * known.size >= names.length) return known;
    if (this.#restsFor > 0) {
      this.#restsFor -= 1;
      return known;
    }
    this.#page = await this.#look(names);
    const found = new Set([...known, ...this.#told(names.filter((one) => !known.has(one)))]);
    if (2 * found.size < names.length) this.#restsFor = REST_WAVES;
    return found;
  }

  #told(names: readonly KeyName[]): ReadonlySet<KeyName> {
    const page = this.#page;
    if (page === undefined || performance.now() - page.lookedMs >= GOOD_FOR_MS) return new Set();
    const { bucket, after, to, there } = page;
    const isTold = ({ key }: KeyName): boolean =>
      compareBytes(key, after) > 0 && (to === undefined || compareBytes(key, to) < 0) && !there.has(key);
    const found = names.filter((name) => name.bucket === bucket && isTold(name));
    for (const { key } of found) there.add(key);
    return new Set(found);
  }

  async #look(names: readonly KeyName[]): Promise<Page | undefined> {
    const lookedMs = performance.now();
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

/** Comes before the key, and hardly any other key lies between the two. */
function withoutLast(key: string): string {
  return Array.from(key).slice(0, -1).join('');
}

function compareBytes(a: string, b: string): number {
  return Buffer.compare(Buffer.from(a), Buffer.from(b));
}
