/** Reads the time of expiry from a record's field. Every device must find the same time, in any time zone. */
import { type CausalContext, MARK_PREFIX, type ReadSibling } from '../../../p2p/index.ts';
import { isJsonType } from '../../base/formats/charset.ts';
import { parseJson } from '../../base/formats/parse.ts';
import { parseTimestamp } from '../../base/formats/timestamp.ts';
import { textOf } from '../moves/counted.ts';
import { REVIVED } from '../moves/writes.ts';

/** The counter is the latest time, in ms, at which a field has expired the key. */
const EXPIRED = `${MARK_PREFIX}e`;
/** September 2001. An earlier time is more likely a duration, a price or a placeholder for "never", such as year 1. */
const TIME_MS_MIN = 1e12;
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

/** Returns `undefined` if the version has no time, or if somebody has brought it back after that time. */
export function expiryOf(version: ReadSibling, field: string): number | undefined {
  const record = isJsonType(version.contentType) ? parseJson(textOf(version) ?? '') : undefined;
  if (typeof record !== 'object' || record === null || Array.isArray(record)) return undefined;
  const ms = timeOf(Reflect.get(record, field));
  if (ms === undefined) return undefined;
  const isBroughtBack =
    version.past.upper.get(EXPIRED) === counterOf(ms) ||
    (version.writeId.startsWith(REVIVED) && version.writtenAt > ms);
  return isBroughtBack ? undefined : ms;
}

/** Every write that has seen the deletion inherits this mark, so the same time does not expire the key again. */
export function expiredMark(ms: number): CausalContext {
  return { upper: new Map([[EXPIRED, counterOf(ms)]]), except: [] };
}

function counterOf(ms: number): number {
  return Math.max(1, Math.ceil(ms));
}
