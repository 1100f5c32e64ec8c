/** Decodes the names in zip archives that are not Unicode. An archive does not state their code page. */
import { isUtf8 } from 'node:buffer';
import { posix } from 'node:path';
import { getFileNameLowLevel } from 'yauzl';
import type { LegacyNames } from '../../../contract/index.ts';
import { nameOfEntry, type ZipEntry } from '../../../base/formats/zip.ts';
import { decodeAs } from '../../../shared/decode-text.ts';

const EXAMPLES_MAX = 3;
const UNICODE_PATH_FIELD = 0x7075;
/** These supersets also have the letters that `cp936` and `cp950` lack. */
const LABELS: Readonly<Record<number, string>> = { 936: 'gbk', 950: 'big5' };

export class ZipNames {
  #codePage: number | undefined;
  readonly #examples = new Set<string>();
  /** Each segment and each stem in code page 437, which release 0.3.0 assumed. */
  readonly #former = new Map<string, string>();

  constructor(codePage?: number) {
    this.#codePage = codePage;
  }

  /** `undefined` if all names were Unicode. */
  get legacy(): LegacyNames | undefined {
    if (this.#codePage === undefined || this.#examples.size === 0) return undefined;
    return { codePage: this.#codePage, examples: [...this.#examples] };
  }

  /** Returns the path of each entry. Without a chosen code page, the first archive with such names decides. */
  pathsOf(entries: readonly ZipEntry[]): readonly string[] {
    return entries.map((entry) => {
      if (!isLegacy(entry)) return nameOfEntry(entry);
      this.#codePage ??= defaultCodePage(entries.filter(isLegacy));
      const path = decode(entry.fileNameRaw, this.#codePage).replaceAll('\\', '/');
      if (this.#examples.size < EXAMPLES_MAX) this.#examples.add(path);
      const former = decode(entry.fileNameRaw, 437).split(
        entry.fileNameRaw.includes('/') || !path.includes('/') ? '/' : '\\',
      );
      for (const [at, name] of path.split('/').entries()) {
        const before = former[at]?.replaceAll('\\', '/') ?? name;
        this.#former.set(name, before).set(posix.parse(name).name, posix.parse(before).name);
      }
      return path;
    });
  }

  /** The key that code page 437 gives. A reader may have changed the extension. */
  formerKeyOf(key: string): string {
    if (this.#former.size === 0) return key;
    const segments = key.split('/').map((segment) => {
      const { name, ext } = posix.parse(segment);
      return this.#former.get(segment) ?? (this.#former.get(name) ?? name) + ext;
    });
    return segments.join('/');
  }
}

function isLegacy(entry: ZipEntry): boolean {
  return !isUtf8(entry.fileNameRaw) && !entry.extraFields.some(({ id }) => id === UNICODE_PATH_FIELD);
}

/** Code page 850 replaces signs of 437 with letters. It applies if every byte on which they differ is such a letter. */
function defaultCodePage(entries: readonly ZipEntry[]): number {
  const bytes = Buffer.from([...new Set(Buffer.concat(entries.map(({ fileNameRaw }) => fileNameRaw)))]);
  const american = decode(bytes, 437);
  return Array.from(decode(bytes, 850)).every((sign, at) => sign === american[at] || /\p{L}/u.test(sign)) ? 850 : 437;
}

function decode(bytes: Buffer, codePage: number): string {
  if (codePage === 437) return getFileNameLowLevel(0, bytes, [], true);
  return decodeAs(bytes, LABELS[codePage] ?? `cp${codePage}`);
}
