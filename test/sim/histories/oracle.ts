/** Judges a history by what people did and what their screens showed. It knows nothing of marks, logs or merges. */
import { isDeepStrictEqual } from 'node:util';
import type { Act, Part } from './names.ts';
import { describe, entriesOf, FINAL, RECORD, type Row, rowsOf, type Screen, tokensOf } from './screen.ts';

export type Fault =
  | 'lost-record'
  | 'revived-record'
  | 'doubled-record'
  | 'mixed-records'
  | 'lost-text'
  | 'revived-text'
  | 'wrong-count'
  | 'disagreement'
  | 'failed-act';

export interface Played {
  readonly act: Act;
  /** Everybody has seen `start`, which creates the record. */
  readonly part: Part | 'start';
  readonly number: number;
  /** The token that the act typed or took back. */
  readonly token?: string;
}

/** The parts that had reached a device before it played its own. */
const RECEIVED: Readonly<Record<Played['part'], readonly Played['part'][]>> = {
  start: [],
  P: ['start'],
  A: ['start', 'P'],
  B: ['start', 'P'],
  C: ['start'],
  Q: ['start', 'P', 'B', 'C'],
};
/** These acts do not keep a record alive against a concurrent deletion. */
const PASSIVE: readonly Act[] = ['delete', 'move-folder', 'rename-linked', 'create-other'];

/** Powers of three, so that a doubled amount cannot hide a lost one. */
export const amountOf = (number: number): number => -(3 ** number);
export const otherIdOf = (number: number): string => `n${number}`;

/** @param expired The edits that only deleted versions held when history expired. */
export function* faultsOf(
  played: readonly Played[],
  screens: readonly Screen[],
  expired: readonly Played[],
): Iterable<Fault> {
  if (new Set(screens.map(describe)).size > 1) yield 'disagreement';
  for (const screen of screens) {
    const entries = entriesOf(screen, RECORD);
    yield* presenceFaults(entries.length, isAlive(played));
    if (entries.some(({ rows }) => rows.some(({ id }) => id !== RECORD))) yield 'mixed-records';
    if (entries.length > 0) yield* contentFaults(played, rowsOf(screen, RECORD), expired);
    for (const { number } of played.filter(({ act }) => act === 'create-other')) {
      const id = otherIdOf(number);
      yield* presenceFaults(entriesOf(screen, id).length, true);
      if (rowsOf(screen, id).some((row) => !isDeepStrictEqual(row, { id, stock: 0 }))) yield 'mixed-records';
    }
  }
}

function* presenceFaults(keys: number, shouldLive: boolean): Iterable<Fault> {
  if (keys === 0 && shouldLive) yield 'lost-record';
  if (keys > 0 && !shouldLive) yield 'revived-record';
  if (keys > 1) yield 'doubled-record';
}

/** In a conflict, one version must show each edit, and every version has the whole count. */
function* contentFaults(played: readonly Played[], rows: readonly Row[], expired: readonly Played[]): Iterable<Fault> {
  const takenBack = played.filter(({ act }) => act === 'take-back').map(({ token }) => token);
  for (const { act, token } of played.filter((one) => !expired.includes(one))) {
    if (token === undefined) continue;
    if (act === 'take-back' && rows.every((row) => token in row)) yield 'revived-text';
    if (!takenBack.includes(token) && !rows.some((row) => row[token] === FINAL)) yield 'lost-text';
  }
  if (rows.some((row) => tokensOf(row).some((token) => row[token] !== FINAL))) yield 'revived-text';
  const stock = played.reduce((sum, { act, number }) => (act === 'take' ? sum + amountOf(number) : sum), 0);
  if (rows.some((row) => row.stock !== stock)) yield 'wrong-count';
}

/** A record lives if no deletion has seen one of the acts that keep it alive. */
export function isAlive(played: readonly Played[]): boolean {
  const deletions = played.filter(({ act }) => act === 'delete');
  const isCovered = (one: Played): boolean =>
    deletions.some(({ part, number }) => isKnownIn(part, one) && number > one.number);
  return played.some((one) => !PASSIVE.includes(one.act) && !isCovered(one));
}

export function isKnownIn(part: Played['part'], played: Played): boolean {
  return played.part === part || RECEIVED[part].includes(played.part);
}

/** No two edits clash, so a second value of the record is always needless. */
export function hasNeedlessConflict(screen: Screen): boolean {
  return screen.some((entry) => rowsOf([entry], RECORD).length > 1);
}
