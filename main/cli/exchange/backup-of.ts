/** Checks that a backup imported with `--bucket` contains only that bucket. */
import { toBucket } from '../../base/formats/names.ts';
import { PARTS_BUCKET } from '../../../p2p/buckets.ts';
import { CliError } from '../exit-codes.ts';
import { toUtf8 } from '../../base/formats/utf8-body.ts';
import { charsetOf } from '../../shared/type-essence.ts';

/** Yields the backup as UTF-8. @throws CliError (exit 1) before yielding the end of a line for another bucket. */
export async function* requireBackupBucket(
  bucket: string,
  body: AsyncIterable<Uint8Array>,
  contentType: string | undefined,
  ending: string,
): AsyncGenerator<Uint8Array> {
  const own = toBucket(bucket);
  const decoder = new TextDecoder();
  let rest = '';
  let number = 0;
  const check = (line: string): void => {
    number += 1;
    const named = bucketIn(line);
    if (named === undefined || named === own || named === PARTS_BUCKET) return;
    throw new CliError(
      1,
      `a backup is restored to its original buckets, but line ${number} names ${JSON.stringify(named)}, not ${JSON.stringify(own)}; ${ending}`,
    );
  };
  for await (const piece of toUtf8(body, charsetOf(contentType))) {
    const lines = (rest + decoder.decode(piece, { stream: true })).split('\n');
    rest = lines.pop() ?? '';
    lines.forEach(check);
    yield piece;
  }
  check(rest);
}

/** Returns `undefined` for a malformed line, which the member reports. */
function bucketIn(line: string): string | undefined {
  try {
    const { bucket } = JSON.parse(line.replace(/^[^{]*/, '')) as Readonly<Record<string, unknown>>;
    return typeof bucket === 'string' ? toBucket(bucket) : undefined;
  } catch {
    return undefined;
  }
}
