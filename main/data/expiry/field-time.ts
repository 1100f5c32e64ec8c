/** Reads the time of expiry from a record's field. Every device must find the same time, in any time zone. */
import type { ReadSibling } from '../../../p2p/index.ts';
import { isRestoredAfterExpiry } from '../../base/formats/expiries.ts';
import { utf8TextOf } from '../../base/formats/values.ts';
import type { Content } from '../../base/formats/versions.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import { parseJson } from '../../base/formats/parse.ts';
import { parseTimestamp } from '../../base/formats/timestamp.ts';
import type { FieldRule } from './rules.ts';

/** September 2001. An earlier time is more likely a duration, a price or a placeholder for "never", such as year 1. */
const TIME_MS_MIN = 1e12;
/** Milliseconds, microseconds and nanoseconds, each with its count in a millisecond. */
const FINER_UNITS = [1, 1e3, 1e6];
/** Why a value gives no time that will pass. */
export const FLAWS = ['missing', 'milliseconds', 'no-time'] as const;
export type Flaw = (typeof FLAWS)[number];
const DAY = /^\d{4}-\d\d-\d\d$/;
const WITHOUT_ZONE = /^\d{4}-\d\d-\d\d[T ][\d:.,]+$/i;
const WITH_ZONE = /^\d{4}-\d\d-\d\d[T ]\d/i;
/** The zone that reaches each time last. */
const LAST_ZONE = '-12:00';

/** Returns Unix time in ms, or `undefined` if the value is no time. A day or a local time must have passed everywhere. */
export function parseFieldTime(value: unknown): number | undefined {
  const ms = typeof value === 'number' ? parseUnixTime(value) : typeof value === 'string' ? parseTime(value) : NaN;
  return Number.isFinite(ms) && ms >= TIME_MS_MIN ? ms : undefined;
}

/** The size of a number tells its unit, because the ranges of the years 2001 to 33658 do not overlap. */
function parseUnixTime(count: number): number {
  if (count < TIME_MS_MIN) return count * 1_000;
  return FINER_UNITS.map((perMs) => count / perMs).find((ms) => ms < TIME_MS_MIN * 1_000) ?? NaN;
}

function isIgnored(value: unknown, { secondsOnly }: FieldRule): boolean {
  return secondsOnly === true && typeof value === 'number' && value >= TIME_MS_MIN;
}

function parseTime(text: string): number {
  const local = DAY.test(text) ? `${text}T24:00` : text;
  return WITH_ZONE.test(local) ? parseTimestamp(WITHOUT_ZONE.test(local) ? local + LAST_ZONE : local) : NaN;
}

export function timeIn(content: Content, rule: FieldRule): number | undefined {
  const value = valueIn(content, rule.field);
  return isIgnored(value, rule) ? undefined : parseFieldTime(value);
}

/** An empty value, a small number and an early date mean "never", and are no flaws. */
export function flawIn(content: Content, rule: FieldRule): Flaw | undefined {
  const value = valueIn(content, rule.field);
  if (value === undefined) return 'missing';
  if (typeof value === 'number') return isIgnored(value, rule) ? 'milliseconds' : undefined;
  const isValid = value === null || value === '' || (typeof value === 'string' && !Number.isNaN(parseTime(value)));
  return isValid ? undefined : 'no-time';
}

function valueIn(content: Content, field: string): unknown {
  const record = isJsonType(content.contentType) ? parseJson(utf8TextOf(content) ?? '') : undefined;
  return typeof record !== 'object' || record === null || Array.isArray(record)
    ? undefined
    : Reflect.get(record, field);
}

/** The latest time of a key's values, or `undefined` if one of them never expires. */
export function latestExpiryMs(values: readonly ReadSibling[], rule: FieldRule): number | undefined {
  const ms = Math.max(...values.map((one) => versionExpiryMs(one, rule) ?? Infinity));
  return Number.isFinite(ms) ? ms : undefined;
}

/** Returns `undefined` if the version has no time, or if somebody has brought it back after that time. */
export function versionExpiryMs(version: ReadSibling, rule: FieldRule): number | undefined {
  const ms = timeIn(version, rule);
  return ms === undefined || isRestoredAfterExpiry(version, ms) ? undefined : ms;
}
