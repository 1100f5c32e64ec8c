/** Orders the results of a query, and encodes a place in that order as a cursor. */
import { createHash } from 'node:crypto';
import * as v from 'valibot';
import { createYielder } from '../../base/engine/backoff.ts';
import { key } from '../../base/formats/schemas.ts';
import { ApiError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/queries.ts';
import { naturalOrder, systemLocale } from '../../shared/table/natural-order.ts';
import { comparePlaces } from '../../shared/table/places.ts';
import { positionComparator, type SortPosition } from '../../shared/table/row-order.ts';
import { MANUAL_ORDER, type Order } from '../../shared/table/rows.ts';

export interface Ranked {
  readonly key: string;
  /** One for each order. */
  readonly positions: readonly SortPosition[];
}

type Comparator = (a: Ranked, b: Ranked) => number;

/** Sorting this many rows at once does not block the event loop noticeably. */
const SORTED_AT_ONCE = 2_048;
/** A number is stored as text, because JSON has no infinity. */
const cursor = v.tuple([v.string(), key, v.array(v.tuple([v.number(), v.boolean(), v.string()]))]);

/** Rows with equal positions are in the natural order of their keys, as in the window. */
export function comparatorOf(orders: readonly Order[]): Comparator {
  const locale = systemLocale();
  const compareKeys = naturalOrder(locale);
  const comparators = orders.map((order): ReturnType<typeof positionComparator> =>
    order === MANUAL_ORDER
      ? (a, b) => comparePlaces(String(a.key), String(b.key))
      : positionComparator(locale, order.isDown),
  );
  return (a, b) => {
    for (const [at, compare] of comparators.entries()) {
      const [left, right] = [a.positions[at], b.positions[at]];
      const by = left && right ? compare(left, right) : 0;
      if (by !== 0) return by;
    }
    return compareKeys(a.key, b.key);
  };
}

/** A merge sort that yields to the event loop. */
export async function sorted<Row extends Ranked>(
  rows: readonly Row[],
  compare: Comparator,
  giveWay = createYielder(),
): Promise<Row[]> {
  await giveWay();
  if (rows.length <= SORTED_AT_ONCE) return rows.toSorted(compare);
  const left = await sorted(rows.slice(0, rows.length >> 1), compare, giveWay);
  const right = await sorted(rows.slice(left.length), compare, giveWay);
  const merged: Row[] = [];
  let at = 0;
  for (const row of left) {
    for (let other = right[at]; other !== undefined && compare(other, row) < 0; other = right[(at += 1)])
      merged.push(other);
    merged.push(row);
    await giveWay();
  }
  return merged.concat(right.slice(at));
}

export function encodeRankingCursor(orders: readonly Order[], last: Ranked): string {
  const positions = last.positions.map((one) => [one.rank, typeof one.key === 'number', String(one.key)]);
  return Buffer.from(JSON.stringify([fingerprintOf(orders), last.key, positions])).toString('base64url');
}

/** @throws ApiError `BAD_REQUEST` unless the text is a cursor for these orders. */
export function decodeRankingCursor(orders: readonly Order[], text: string): Ranked {
  const json = Buffer.from(text, 'base64url').toString();
  const { success, output } = v.safeParse(v.pipe(v.string(), v.parseJson(), cursor), json);
  if (!success || output[0] !== fingerprintOf(orders) || output[2].length !== orders.length)
    throw new ApiError('BAD_REQUEST', t.phrase('badCursor'));
  const positions = output[2].map(([rank, isNumber, value]) => ({ rank, key: isNumber ? Number(value) : value }));
  return { key: output[1], positions };
}

function fingerprintOf(orders: readonly Order[]): string {
  return createHash('sha256').update(JSON.stringify(orders)).digest('base64url').slice(0, 6);
}
