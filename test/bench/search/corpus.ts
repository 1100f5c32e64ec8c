/** The records and queries of the search benchmark. Each record has a part number and a serial number of its own. */
import { EMPTY_CONTEXT } from '../../../p2p/causality/causal-context.ts';
import { EMPTY_OBJECT, applyWrite } from '../../../p2p/causality/key-object.ts';
import { clockHash, encodeObject } from '../../../p2p/causality/object-codec.ts';
import { keyRef, type Mutation } from '../../../p2p/index.ts';
import { summarize } from '../../../p2p/replica/object-summary.ts';

export const PARTITIONS = 1_024;
export const BUCKET = 'inventory';
const WORDS_A_RECORD = 85;
const VOCABULARY = 30_000;

/** Builds a query from a record's number. */
type Question = (record: number) => string;

/** Words are queried as frequently as they occur in the texts. */
export const EXACT: Readonly<Record<string, Question>> = {
  'one word': (at) => wordAt(at),
  'one letter': (at) => wordAt(at).slice(0, 1),
  'two letters': (at) => wordAt(at).slice(0, 2),
  'three letters': (at) => wordAt(at).slice(0, 3),
  'five letters': (at) => wordAt(at).slice(0, 5),
  'two words': (at) => `${wordAt(at)} ${wordAt(at * 13)}`,
  'a word and two letters': (at) => `${wordAt(at)} ${wordAt(at * 13).slice(0, 2)}`,
};

export const LOOSE: Readonly<Record<string, Question>> = {
  'one word': (at) => wordAt(at),
  'two words': (at) => `${wordAt(at)} ${wordAt(at * 13)}`,
  'end of a compound': (at) => compoundOf(at).slice(-11),
  'middle of a word': (at) => wordAt(at).slice(1, 6),
  'three digits': (at) => serialOf(at).slice(4, 7),
  'middle of a number': (at) => serialOf(at).slice(3, 8),
  'number without hyphens': (at) => partOf(at).replaceAll('-', ''),
  'number with a hyphen': (at) => serialOf(at).replace('SN', 'SN-'),
  'one slip': (at) => slipped(wordAt(at), at),
  'a word and a slip': (at) => `${wordAt(at)} ${slipped(wordAt(at * 13), at)}`,
  'two middles': (at) => `${wordAt(at).slice(1, 6)} ${wordAt(at * 13).slice(1, 6)}`,
};

/** Inserts, deletes, replaces or swaps a letter. */
function slipped(word: string, seed: number): string {
  const at = mixed(seed) % (word.length - 1);
  const [head, tail] = [word.slice(0, at), word.slice(at)];
  const ends = [`x${tail}`, tail.slice(1), `x${tail.slice(1)}`, tail.charAt(1) + tail.charAt(0) + tail.slice(2)];
  return head + (ends[(mixed(seed) >>> 8) % ends.length] ?? '');
}

function mixed(n: number): number {
  const once = Math.imul(n + 1, 2_654_435_761);
  return Math.imul(once ^ (once >>> 15), 2_246_822_507) >>> 0;
}

function serialOf(record: number): string {
  return `SN${String(mixed(record) % 1e7).padStart(7, '0')}`;
}

function partOf(record: number): string {
  const n = mixed(-record - 2);
  const letter = (shift: number): string => String.fromCharCode(65 + ((n >>> shift) % 26));
  return `${letter(17)}${letter(22)}-${1_000 + (n % 99_000)}-${n % 7}${letter(27)}`;
}

function compoundOf(record: number): string {
  return wordAt(mixed(record) % 1e6) + wordAt(record);
}

/** The n-th word of the corpus. As in natural language, a few words are very common. */
function wordAt(n: number): string {
  const share = ((Math.imul(n + 1, 2_654_435_761) >>> 0) + 1) / 2 ** 32;
  return spelt(Math.floor(VOCABULARY ** share) - 1);
}

/** Builds a word from syllables, so that many words share a prefix. */
function spelt(rank: number): string {
  const syllables = [
    'ka',
    'lo',
    'mi',
    'tre',
    'sun',
    'ber',
    'ti',
    'no',
    'ra',
    'vel',
    'do',
    'pas',
    'gi',
    'hum',
    'es',
    'fro',
  ];
  let word = '';
  for (
    let rest = Math.imul(rank + 1, 40_503) >>> 0;
    rest > 0 && word.length < 9;
    rest = Math.floor(rest / syllables.length)
  )
    word += syllables[rest % syllables.length] ?? '';
  return word;
}

export function recordText(record: number): string {
  const words = Array.from({ length: WORDS_A_RECORD }, (_, at) => wordAt(record * WORDS_A_RECORD + at));
  return JSON.stringify({
    name: words.slice(0, 3).join(' '),
    room: `B${record % 90}`,
    number: record,
    part: partOf(record),
    serial: serialOf(record),
    kind: compoundOf(record),
    description: words.slice(3).join(' '),
  });
}

/** A record's values, each on a line. */
export function noteText(record: number): string {
  return Object.values(JSON.parse(recordText(record)) as object).join('\n');
}

export function nameOf(record: number): string {
  return `INV-${String(record).padStart(6, '0')}`;
}

export function mutation(record: number, text: string): Mutation {
  const ref = keyRef(BUCKET, nameOf(record), PARTITIONS);
  const sibling = {
    dot: { actor: 'AAAAAAAAAAA', counter: record + 1 },
    value: Buffer.from(text),
    contentType: 'application/json',
    writtenBy: 'ada',
    writtenAt: record,
    writeId: `w${record}`,
  };
  const { object } = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, sibling);
  const hash = clockHash(ref, object);
  return {
    kind: 'object',
    ref,
    object: encodeObject(object),
    summary: summarize(object, hash),
    leafDelta: hash,
    keysDelta: 1,
  };
}
