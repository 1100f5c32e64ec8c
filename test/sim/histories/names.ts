/** Enumerates and draws histories. A name such as `|ED|R||` lists the acts of the parts `P|A|B|C|Q`. */
import { SeededRandom } from '../world/random.ts';

const ACTS = {
  E: 'edit',
  V: 'take-back',
  T: 'take',
  R: 'rename',
  F: 'move-folder',
  D: 'delete',
  U: 'undelete',
  N: 'create-other',
  L: 'rename-linked',
  S: 'rename-same',
  B: 'rename-back',
} as const;
export type Act = (typeof ACTS)[keyof typeof ACTS];

const PARTS = ['P', 'A', 'B', 'C', 'Q'] as const;
export type Part = (typeof PARTS)[number];

/** Each act has a ternary digit in the record's count, which must stay exact. */
export const ACTS_MAX = 12;
/** Six acts would give about a million histories. */
export const ENUMERATED_ACTS_MAX = 5;
const ENUMERATED_LETTERS = 'EVTRFDUNL'.split('');
/** Repeated entries are drawn more often. */
const DRAWN_LETTERS = 'EEEVVTTRRFFDDDUUUNNNLLSBB'.split('');
const DRAWN_PARTS = [0, 1, 1, 2, 2, 3, 3, 4];
const DRAWS_MAX = 2_000_000;

/** All histories of up to `acts` acts without a part Q, shortest first, except those that only swap devices. */
export function enumerate(acts: number): string[] {
  return Array.from({ length: acts }, (_, at) => [...extend([''], at + 1)]).flat();
}

function* extend(words: readonly string[], actsLeft: number): Iterable<string> {
  if (!isPossible(words)) return;
  if (actsLeft === 0) {
    const [p = '', a = '', b = '', c = ''] = words;
    const isCanonical = b !== '' && a >= b && (p === '' ? b >= c : c !== '');
    if (isCanonical) yield [p, a, b, c, ''].join('|');
    return;
  }
  for (const letter of ENUMERATED_LETTERS) yield* extend(words.with(-1, words.at(-1)! + letter), actsLeft - 1);
  if (words.length < PARTS.length - 1) yield* extend([...words, ''], actsLeft);
}

/** Draws distinct histories of `acts` acts. Returns fewer than `count` if too few match. */
export function sample(seed: number, count: number, acts: number, match: RegExp): string[] {
  const random = new SeededRandom(seed, 'sample');
  const names = new Set<string>();
  for (let draws = 0; names.size < count && draws < DRAWS_MAX; draws += 1) {
    const words = PARTS.map(() => '');
    for (let at = 0; at < acts; at += 1) words[random.pick(DRAWN_PARTS)] += random.pick(DRAWN_LETTERS);
    const isConcurrent = words.slice(1, -1).filter(Boolean).length > 1;
    if (isConcurrent && isPossible(words) && match.test(words.join('|'))) names.add(words.join('|'));
  }
  return [...names];
}

export function isName(text: string): boolean {
  const words = text.split('|');
  const letters = words.join('').split('');
  const hasShape = words.length === PARTS.length && letters.length <= ACTS_MAX;
  return hasShape && letters.every((letter) => letter in ACTS) && isPossible(words);
}

/** The acts of one part, or of the whole history. */
export function actsOf(name: string, part?: Part): Act[] {
  const words = name.split('|').filter((_, at) => part === undefined || PARTS[at] === part);
  return Array.from(words.join(''), (letter) => ACTS[letter as keyof typeof ACTS]);
}

function isPossible([p = '', a = '', b = '', c = '', q = '']: readonly string[]): boolean {
  return [p + a, p + b, c, q].every(isPossibleInOrder);
}

/** Whether one person can do these acts, starting from a live record with one edit. */
function isPossibleInOrder(word: string): boolean {
  let [isLive, hasVacated, lastRename, edits] = [true, false, 'B', 1];
  for (const letter of word) {
    if (letter === 'N' ? !hasVacated : isLive === (letter === 'U')) return false;
    if (('SB'.includes(letter) && letter === lastRename) || (letter === 'V' && edits === 0)) return false;
    if ('EV'.includes(letter)) edits += letter === 'E' ? 1 : -1;
    if ('DU'.includes(letter)) isLive = letter === 'U';
    if ('RSB'.includes(letter)) lastRename = letter;
    if ('RSBDUNF'.includes(letter)) hasVacated = 'RSBD'.includes(letter);
  }
  return true;
}
