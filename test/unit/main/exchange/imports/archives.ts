/** Builds archives for tests, including invalid ones. */
import { crc32, deflateRawSync } from 'node:zlib';
import { buffer } from 'node:stream/consumers';
import { pack } from 'tar-stream';

export interface ZipFile {
  readonly name: string | Buffer;
  readonly content?: string | Buffer;
  readonly flags?: number;
  readonly method?: number;
  readonly declaredSize?: number;
  readonly checksum?: number;
  /** The Unix file mode. */
  readonly mode?: number;
  /** The entry has no data of its own, and points at that of the first entry. */
  readonly overlaps?: true;
}

function fields(...values: readonly (readonly [bytes: number, value: number])[]): Buffer {
  return Buffer.concat(
    values.map(([bytes, value]) => {
      const field = Buffer.alloc(bytes);
      field.writeUIntLE(value, 0, Math.min(bytes, 6));
      return field;
    }),
  );
}

/** Names have no UTF-8 flag unless `flags` sets it. With `isZip64`, offsets and counts are in the 64-bit records. */
export function zipOf(files: readonly ZipFile[], isZip64 = false): Buffer {
  const [data, directory]: [Buffer[], Buffer[]] = [[], []];
  let end = 0;
  for (const { name, content = '', flags = 0, method = 8, mode = 0o100644, ...lies } of files) {
    const [path, bytes] = [Buffer.from(name), Buffer.from(content)];
    const packed = method === 8 ? deflateRawSync(bytes) : bytes;
    const { declaredSize = bytes.length, checksum = crc32(bytes), overlaps = false } = lies;
    const facts = fields(
      [2, 45],
      [2, flags],
      [2, method],
      [4, 0],
      [4, checksum],
      [4, packed.length],
      [4, declaredSize],
    );
    const offset = overlaps ? 0 : end;
    const extra = isZip64 ? fields([2, 1], [2, 8], [8, offset]) : Buffer.alloc(0);
    const place = fields([2, path.length], [2, extra.length], [8, 0], [2, mode], [4, isZip64 ? 0xffffffff : offset]);
    directory.push(fields([4, 0x02014b50], [2, 0x031e]), facts, place, path, extra);
    if (overlaps) continue;
    const local = Buffer.concat([fields([4, 0x04034b50]), facts, fields([2, path.length], [2, 0]), path, packed]);
    data.push(local);
    end += local.length;
  }
  const [count, size] = [files.length, Buffer.concat(directory).length];
  const ends = isZip64
    ? [
        fields([4, 0x06064b50], [8, 44], [4, 45], [8, 0], [8, count], [8, count], [8, size], [8, end]),
        fields([4, 0x07064b50], [4, 0], [8, end + size], [4, 1]),
        fields([4, 0x06054b50], [4, 0], [4, 0xffffffff], [4, 0xffffffff], [4, 0xffffffff], [2, 0]),
      ]
    : [fields([4, 0x06054b50], [4, 0], [2, count], [2, count], [4, size], [4, end], [2, 0])];
  return Buffer.concat([...data, ...directory, ...ends]);
}

export function tarOf(files: Readonly<Record<string, string>>): Promise<Buffer> {
  const tar = pack();
  for (const [name, content] of Object.entries(files)) tar.entry({ name }, content);
  tar.entry({ name: 'shortcut', type: 'symlink', linkname: 'elsewhere' });
  tar.finalize();
  return buffer(tar);
}
