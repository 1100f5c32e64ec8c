/**
 * A move copies a version without changing it. The copy's write id therefore names the time and the author of the last
 * real change, which lists and reads show. `writtenAt` and `writtenBy` still describe the write itself.
 *
 *     moved-HASH CHANGE      CHANGE is the number author · 2^43 + time, in base 94
 *
 * Every release stores, replicates and exports a write id unchanged. A client's id cannot contain the space.
 */
import { WRITE_ID_BYTES_MAX } from '../bounds.ts';
import { setNewest } from '../maps.ts';
import type { StoredSibling } from '../causality/sibling.ts';
import { hasLastChange } from '../write-id.ts';

type Change = Pick<StoredSibling, 'writtenAt' | 'writtenBy'>;
type Write = Change & Pick<StoredSibling, 'writeId'>;

/** Every Ed25519 peer id is this prefix and `PEER_CHARS` characters. */
const PEER_PREFIX = '12D3KooW';
const PEER_CHARS = 44;
/** Milliseconds until the year 2248. */
const TIMES = 2n ** 43n;
const PRINTABLE = String.fromCharCode(...Array.from({ length: 94 }, (_, at) => 0x21 + at));
const AUTHOR_DIGITS = PRINTABLE.replaceAll(/[^\w-]/g, '');
const STORABLE_AUTHOR = new RegExp(`^(?:${PEER_PREFIX}([\\w-]{${PEER_CHARS}})|([\\w-]{1,${PEER_CHARS - 1}}))$`);
const WITH_CHANGE = /^[\w-]+ ([!-~]+)$/;

/** Each write of a key decodes the changes of all its siblings, of which there may be a thousand. */
const DECODED_MAX = 2_048;
const decoded = new Map<string, Change>();

/** Returns the version with the time and the author of its last real change. */
export function asLastChanged<Version extends Write>(version: Version): Version {
  const digits = hasLastChange(version) ? WITH_CHANGE.exec(version.writeId)?.[1] : undefined;
  return digits === undefined ? version : { ...version, ...(decoded.get(digits) ?? decodeChange(digits)) };
}

function decodeChange(digits: string): Change {
  const number = parse(digits, PRINTABLE);
  const author = format(number / TIMES, AUTHOR_DIGITS);
  const writtenBy = author.length === PEER_CHARS ? PEER_PREFIX + author : author;
  const change = { writtenBy, writtenAt: Number(number % TIMES) };
  setNewest(decoded, digits, change, DECODED_MAX);
  return change;
}

/**
 * The id of a write that copies `source`. At least the first 16 characters of `writeId` remain. An author or a time that
 * does not fit, as from an edited backup, is omitted.
 */
export function withLastChange(writeId: string, source: Write): string {
  const { writtenBy, writtenAt } = asLastChanged(source);
  const [, peer, author = peer] = STORABLE_AUTHOR.exec(writtenBy) ?? [];
  if (author === undefined || writtenAt < 0 || writtenAt >= TIMES) return writeId;
  const digits = format(parse(author, AUTHOR_DIGITS) * TIMES + BigInt(Math.floor(writtenAt)), PRINTABLE);
  return `${writeId.slice(0, WRITE_ID_BYTES_MAX - 1 - digits.length)} ${digits}`;
}

/** Bijective numeration has no zero digit, so leading characters survive a round trip. */
function parse(text: string, digits: string): bigint {
  const base = BigInt(digits.length);
  let number = 0n;
  for (const digit of text) number = number * base + BigInt(digits.indexOf(digit) + 1);
  return number;
}

function format(number: bigint, digits: string): string {
  const base = BigInt(digits.length);
  let text = '';
  for (let rest = number; rest > 0n; rest = (rest - 1n) / base) text = digits.charAt(Number((rest - 1n) % base)) + text;
  return text;
}
