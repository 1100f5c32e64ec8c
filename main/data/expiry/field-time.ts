/** Reads the time of expiry from a record's field. Every device must find the same time, in any time zone. */
import { type CausalContext, type ReadSibling, union } from '../../../p2p/index.ts';
import { isJsonType } from '../../base/formats/charset.ts';
import { parseJson } from '../../base/formats/parse.ts';
import { parseTimestamp } from '../../base/formats/timestamp.ts';
import { textOf } from '../moves/counted.ts';
import { EXPIRED, expiryMarksIn, hasMark } from '../moves/marks.ts';
import { type Content, REVIVED } from '../moves/writes.ts';

/** September 2001. An earlier time is more likely a duration, a price or a placeholder for "never", such as year 1. */
const TIME_MS_MIN = 1e12;
/** A program that keeps writing old times to one key must not make its context grow without limit. */
const MARKS_MAX = 32;
/** Why a value gives no time that will pass. */
export const FLAWS = ['missing', 'milliseconds', 'no-time'] as const;
export type Flaw = (typeof FLAWS)[number];
const DAY = /^\d{4}-\d\d-\d\d$/;
const WITHOUT_ZONE = /^\d{4}-\d\d-\d\d[T ][\d:.,]+$/i;
const WITH_ZONE = /^\d{4}-\d\d-\d\d[T ]\d/i;
/** The zone that reaches each time last. */
const LAST_ZONE = '-12:00';

/** Returns Unix time in ms, or `undefined` if the value is no time. A day or a local time must have passed everywhere. */
export function timeOf(value: unknown): number | undefined {
  const ms = typeof value === 'number' ? value * 1_000 : typeof value === 'string' ? parseTime(value) : NaN;
  return Number.isFinite(ms) && ms >= TIME_MS_MIN ? ms : undefined;
}

function parseTime(text: string): number {
  const local = DAY.test(text) ? `${text}T24:00` : text;
  return WITH_ZONE.test(local) ? parseTimestamp(WITHOUT_ZONE.test(local) ? local + LAST_ZONE : local) : NaN;
}

export function timeIn(content: Content, field: string): number | undefined {
  return timeOf(valueIn(content, field));
}

/** An empty value, a small number and an early date mean "never", and are no flaws. */
export function flawIn(content: Content, field: string): Flaw | undefined {
  const value = valueIn(content, field);
  if (value === undefined) return 'missing';
  if (typeof value === 'number') return value >= TIME_MS_MIN ? 'milliseconds' : undefined;
  const isValid = value === null || value === '' || (typeof value === 'string' && !Number.isNaN(parseTime(value)));
  return isValid ? undefined : 'no-time';
}

function valueIn(content: Content, field: string): unknown {
  const record = isJsonType(content.contentType) ? parseJson(textOf(content) ?? '') : undefined;
  return typeof record !== 'object' || record === null || Array.isArray(record)
    ? undefined
    : Reflect.get(record, field);
}

/** Returns `undefined` if the version has no time, or if somebody has brought it back after that time. */
export function expiryOf(version: ReadSibling, field: string): number | undefined {
  const ms = timeIn(version, field);
  if (ms === undefined) return undefined;
  const isBroughtBack =
    version.past.upper.get(EXPIRED) === counterOf(ms) ||
    hasMark(version.past, keptMarks(ms)) ||
    // A device with release 0.4, or without the rule, leaves no mark.
    (version.writeId.startsWith(REVIVED) && version.writtenAt > ms);
  return isBroughtBack ? undefined : ms;
}

/** Every write that has seen the deletion inherits these marks, so the same time does not expire the key again. */
export function expiredMarks(over: CausalContext, ms: number): CausalContext {
  const isEarlier = (over.upper.get(EXPIRED) ?? 0) > counterOf(ms);
  return isEarlier && expiryMarksIn(over).upper.size < MARKS_MAX ? keptMarks(ms) : latestMark(ms);
}

/** A counter only rises, so a time that must outlast later ones gets an actor of its own. */
export function keptMarks(ms: number): CausalContext {
  return union(latestMark(ms), { upper: new Map([[EXPIRED + counterOf(ms).toString(36), 1]]), except: [] });
}

/** The counter is the latest time that no longer expires the key. Release 0.4 reads only this mark. */
function latestMark(ms: number): CausalContext {
  return { upper: new Map([[EXPIRED, counterOf(ms)]]), except: [] };
}

function counterOf(ms: number): number {
  return Math.max(1, Math.ceil(ms));
}
