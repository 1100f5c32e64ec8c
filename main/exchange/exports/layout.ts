/** Assigns a path to every file of an export. */
import type { KeyName } from '../../contract/index.ts';
import { pathOfKey, UniquePaths } from '../../base/disk/paths.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import { splitExtension } from '../../base/formats/name-type.ts';
import { DEFAULT_CONTENT_TYPE } from '../../base/formats/values.ts';
import { essenceOf } from '../../shared/content-type.ts';
import { catalogueOf, LinkableRows, type Catalogue } from '../../shared/links/resolve.ts';
import type { LinkTargets } from './relink.ts';
import type { ListedKey } from './source.ts';
import { Vault } from './vault.ts';
import { keyId } from '../../shared/same-key.ts';
import { titleOfBucket, type FolderTitles } from '../../shared/folder-titles.ts';
import { TITLE_SLASH, withoutSuffix, withSlashes } from '../../shared/meaning/rows.ts';
import { withoutControls } from '../../shared/fields/text-field.ts';

export interface PlacedKey extends ListedKey {
  readonly path: string;
}

export interface PlacedBucket {
  readonly bucket: string;
  /** The bucket's directory with a trailing slash. Empty in the export of one bucket. */
  readonly root: string;
  readonly keys: PlacedKey[];
}

export class Layout implements LinkTargets {
  readonly buckets: PlacedBucket[] = [];
  readonly folders: FolderTitles;
  readonly vault = new Vault();
  readonly #paths = new UniquePaths();
  readonly #roots = new UniquePaths();
  readonly #isTeam: boolean;
  readonly #usesTitles: boolean;
  /** Counts the files with each title, so that numbering them takes linear time. */
  readonly #namesakes = new Map<string, number>();
  /** By the path of the row. */
  readonly #bodies = new Map<string, string>();
  readonly #linked = new Map<string, string>();
  readonly #verbatim = new Set<string>();
  #catalogue: Catalogue | undefined;

  private constructor(isTeam: boolean, folders: FolderTitles, usesTitles: boolean) {
    this.#usesTitles = usesTitles;
    this.folders = folders;
    this.#isTeam = isTeam;
  }

  static async fromListing(
    listed: ReadonlyMap<string, readonly ListedKey[]>,
    isTeam: boolean,
    folders: FolderTitles,
    usesTitles: boolean,
  ): Promise<Layout> {
    const layout = new Layout(isTeam, folders, usesTitles);
    // A deleted folder must not take the directory of a new folder with its title.
    const filledFirst = [...listed].sort(([, a], [, b]) => Number(a.length === 0) - Number(b.length === 0));
    for (const [bucket, keys] of filledFirst) await layout.#place(layout.#addBucket(bucket), keys);
    return layout;
  }

  /** Built on first use, because an export without links needs none. */
  get catalogue(): Catalogue {
    this.#catalogue ??= {
      folders: this.folders,
      rows: new LinkableRows(
        this.buckets.flatMap(({ bucket, keys }) =>
          keys.flatMap(({ key, title }) => (title === undefined ? [] : { bucket, key, title })),
        ),
      ),
      ...catalogueOf(this.buckets.flatMap(({ bucket, keys }) => keys.map(({ key }) => ({ bucket, key })))),
    };
    return this.#catalogue;
  }

  readonly isVerbatim = (path: string): boolean => this.#verbatim.has(path);

  /** A folder's title as one segment of a path. */
  nameOf(bucket: string): string {
    const title = titleOfBucket(this.folders, bucket);
    return linkablePath(this.#usesTitles ? segmentOf(title) : title.replaceAll('/', TITLE_SLASH), DEFAULT_CONTENT_TYPE);
  }

  pathOf(name: KeyName): string | undefined {
    return this.#linked.get(keyId(name));
  }

  /** Makes links to the key lead to this file. */
  link(name: KeyName, path: string): void {
    this.#linked.set(keyId(name), path);
  }

  /** Returns `path`, with a number if it is taken. */
  claim(path: string): string {
    const claimed = this.#paths.claim(path);
    this.vault.add(claimed);
    return claimed;
  }

  /** The path of the Markdown file with a row's body. Links to the row lead there. */
  bodyPathOf(bucket: string, row: PlacedKey): string {
    const path = this.#bodies.getOrInsertComputed(row.path, () => this.claim(`${row.path.replace(/\.json$/i, '')}.md`));
    this.link({ bucket, key: row.key }, path);
    return path;
  }

  /** Places a key that was not listed. The export of one bucket has no directory for another. */
  add(bucket: string, listed: ListedKey): { readonly placed: PlacedBucket; readonly key: PlacedKey } {
    const placed = this.buckets.find((one) => !this.#isTeam || one.bucket === bucket) ?? this.#addBucket(bucket);
    return { placed, key: this.#addKey(placed, listed, this.#wantedPath(listed)) };
  }

  #wantedPath({ key, title, contentType }: ListedKey): string {
    if (!this.#usesTitles) return linkablePath(key, contentType);
    const segments = title === undefined ? key.split('/').map(withoutSuffix) : [`${title}.json`];
    return linkablePath(segments.map(segmentOf).join('/'), contentType);
  }

  #numbered(path: string): string {
    const number = (this.#namesakes.get(path) ?? 0) + 1;
    this.#namesakes.set(path, number);
    const [stem, extension] = splitExtension(path);
    return number === 1 ? path : `${stem} (${number})${extension}`;
  }

  #addBucket(bucket: string): PlacedBucket {
    const placed = { bucket, root: this.#isTeam ? `${this.#roots.claim(this.nameOf(bucket))}/` : '', keys: [] };
    this.buckets.push(placed);
    return placed;
  }

  #addKey({ bucket, root, keys }: PlacedBucket, listed: ListedKey, wanted: string): PlacedKey {
    const key = { ...listed, path: this.claim(this.#usesTitles ? this.#numbered(root + wanted) : root + wanted) };
    keys.push(key);
    this.link({ bucket, key: key.key }, key.path);
    if (key.path === key.key) this.#verbatim.add(key.path);
    return key;
  }

  async #place(placed: PlacedBucket, listed: readonly ListedKey[]): Promise<void> {
    const giveWay = createYielder();
    // Keys that are valid paths go first, so `Plan.md` keeps its name and `Plan` gets the number.
    for (const isFirst of [true, false])
      for (const one of listed) {
        await giveWay();
        const wanted = this.#wantedPath(one);
        if ((wanted === one.key) === isFirst) this.#addKey(placed, one, wanted);
      }
    for (const row of placed.keys) {
      await giveWay();
      if (row.hasBody === true) this.bodyPathOf(placed.bucket, row);
    }
  }
}

/** A title cell may hold any text, but a file's name has no slash or control character. */
function segmentOf(title: string): string {
  return withSlashes(withoutControls(title, ' ')).replaceAll('/', '-').toWellFormed().normalize();
}

/** Obsidian cannot link to a file that has a `#` in its path, or no extension. */
function linkablePath(key: string, contentType: string): string {
  const type = essenceOf(contentType);
  const extension = type === 'text/plain' && splitExtension(key)[1] === '' ? '.txt' : '';
  return pathOfKey(key.replaceAll('#', '♯') + extension, type);
}
