/** A backup that is imported with the name of a bucket: its lines have to be of that one. */
import { PARTS_BUCKET } from '../../p2p/ports.ts';
import { toBucket } from '../formats/names.ts';
import { CliError } from './exit-codes.ts';

/** The same bytes. @throws CliError (exit 1) at a line of another bucket, before the end of that line is given. */
export async function* backupOf(
  bucket: string,
  body: AsyncIterable<Uint8Array>,
  ending: string,
): AsyncGenerator<Uint8Array> {
  const own = toBucket(bucket);
  const decoder = new TextDecoder();
  let [rest, number] = ['', 0];
  const check = (line: string): void => {
    number += 1;
    const named = bucketIn(line);
    if (named === undefined || named === own || named === PARTS_BUCKET) return;
    throw new CliError(
      1,
      `a backup goes into the buckets that its lines name, and line ${number} names ${JSON.stringify(named)}, not ${JSON.stringify(own)}; ${ending}`,
    );
  };
  for await (const piece of body) {
    // Of UTF-16, half of the bytes are zeros where the other half says all.
    const lines = (rest + decoder.decode(piece, { stream: true }).replaceAll('\0', '')).split('\n');
    rest = lines.pop() ?? '';
    lines.forEach(check);
    yield piece;
  }
  check(rest);
}

/** `undefined`: it names none, and the member says what is wrong with it. */
function bucketIn(line: string): string | undefined {
  try {
    const { bucket } = JSON.parse(line.replace(/^[^{]*/, '')) as { readonly bucket?: unknown };
    return typeof bucket === 'string' ? toBucket(bucket) : undefined;
  } catch {
    return undefined;
  }
}
