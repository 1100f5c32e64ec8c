/** Searches a folder for words that its encryption should hide. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { constants, gunzipSync } from 'node:zlib';
import { logRecords } from '../storage/tables/manifest.ts';
import * as format from '../storage/tables/table-format.ts';

export interface PlainText {
  /** Bytes are reported in hex. */
  readonly marker: string;
  /** Relative to the folder, with `/` as separator. */
  readonly path: string;
  readonly encoding: string;
}

/** A shorter marker could occur in random bytes. */
const MARKER_BYTES_MIN = 8;
const GZIP_MAGIC = Buffer.of(0x1f, 0x8b, 0x08, 0x00);

/**
 * Searches the names and contents of all files, including LevelDB's compressed tables and fragmented logs. The folder may
 * be in use by another process. Use lower-case markers, because the search index folds case.
 */
export function findPlainText(dir: string, markers: readonly (string | Buffer)[]): readonly PlainText[] {
  const needles = markers.flatMap(needlesOf);
  const search = (folder: string): readonly PlainText[] =>
    (unlessRemoved(() => readdirSync(join(dir, folder), { withFileTypes: true })) ?? []).flatMap((entry) => {
      const path = folder + entry.name;
      // LevelDB's lock file is empty, and Windows refuses to read it.
      const file =
        entry.isFile() && entry.name !== 'LOCK' ? unlessRemoved(() => readFileSync(join(dir, path))) : undefined;
      const text = Buffer.concat([
        Buffer.from(entry.name),
        ...(file === undefined ? [] : [file, ...unpack(path, file)]),
      ]);
      const found = needles.filter(({ bytes }) => text.includes(bytes));
      return [
        ...found.map(({ marker, encoding }) => ({ marker, path, encoding })),
        ...(entry.isDirectory() ? search(`${path}/`) : []),
      ];
    });
  return search('');
}

function needlesOf(word: string | Buffer): readonly (Omit<PlainText, 'path'> & { readonly bytes: Buffer })[] {
  const bytes = Buffer.from(word);
  const marker = typeof word === 'string' ? word : word.toString('hex');
  if (bytes.length < MARKER_BYTES_MIN) throw new RangeError(`The marker ${marker} is too short.`);
  const texts = new Map([
    [bytes.toString('hex').toUpperCase(), 'hex'],
    [bytes.toString('hex'), 'hex'],
  ]);
  for (const skipped of [0, 1, 2]) {
    const groups = bytes.subarray(skipped, bytes.length - ((bytes.length - skipped) % 3));
    for (const encoding of ['base64url', 'base64'] as const) texts.set(groups.toString(encoding), encoding);
  }
  return [
    { marker, encoding: 'utf8', bytes },
    // Without its last byte, Latin text matches in both byte orders.
    { marker, encoding: 'utf16', bytes: Buffer.from(marker, 'utf16le').subarray(0, -1) },
    ...[...texts].map(([text, encoding]) => ({ marker, encoding, bytes: Buffer.from(text) })),
  ];
}

function unpack(path: string, file: Buffer): readonly Buffer[] {
  if (/\d\.log$/.test(path)) return [...logRecords(file)].filter((record) => record !== undefined);
  if (file.subarray(0, GZIP_MAGIC.length).equals(GZIP_MAGIC))
    return [gunzipSync(file, { finishFlush: constants.Z_SYNC_FLUSH })];
  const footer = format.readFooter(file.subarray(-format.FOOTER_BYTES), file.length);
  const index = footer && format.decompressBlock(format.sliceTableBlock(file, footer.index));
  return ((index && format.readIndex(index)) ?? []).flatMap((handle) => {
    const block = format.decompressBlock(format.sliceTableBlock(file, handle));
    return ((block && format.readEntries(block)) ?? []).flatMap(({ key, value }) => [key, value]);
  });
}

function unlessRemoved<Result>(read: () => Result): Result | undefined {
  try {
    return read();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}
