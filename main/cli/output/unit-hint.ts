/** Converts a refused value with a unit, such as `30d`, into the plain number that its option takes. */
import { DAY_MS } from '../../shared/time-of-day.ts';

type Unit = readonly [name: string, spellings: RegExp, size: number];

const TIMES: readonly Unit[] = [
  ['milliseconds', /^(?:ms|milliseconds?)$/i, 1],
  ['seconds', /^(?:s|secs?|seconds?)$/i, 1_000],
  ['minutes', /^(?:m|mins?|minutes?)$/, 60_000],
  ['hours', /^(?:h|hrs?|hours?)$/i, 3_600_000],
  ['days', /^(?:d|days?)$/i, DAY_MS],
  ['weeks', /^(?:w|weeks?)$/i, 7 * DAY_MS],
];
const SIZES = ['k', 'M', 'G', 'T'].flatMap((prefix, at): Unit[] => [
  [`${prefix}B`, new RegExp(`^${prefix}B?$`, 'i'), 1_000 ** (at + 1)],
  [`${prefix.toUpperCase()}iB`, new RegExp(`^${prefix}iB$`, 'i'), 1_024 ** (at + 1)],
]);
const SECONDS = { takes: 'seconds', size: 1_000, units: TIMES };
const OPTIONS = new Map([
  ['--after-s', SECONDS],
  ['--expires-in-s', SECONDS],
  ['--timeout-ms', { takes: 'milliseconds', size: 1, units: TIMES }],
  ['--days', { takes: 'days', size: DAY_MS, units: TIMES }],
  ['--bytes-max', { takes: 'bytes', size: 1, units: SIZES }],
]);

/** Returns a line, or an empty string unless the error is about an option whose value has a unit. */
export function unitHint(message: string, given: readonly string[]): string {
  const [name = ''] = message.split(/[: ]/);
  const option = OPTIONS.get(name);
  const words = given.flatMap((word) => (word.startsWith(`${name}=`) ? word.split('=') : word));
  const value = words[words.lastIndexOf(name) + 1] ?? '';
  const [, amount, typed] = /^(\d+(?:\.\d+)?) *([a-z].*)$/i.exec(value) ?? [];
  if (option === undefined || typed === undefined || !Number.isNaN(Number(value))) return '';
  const [unit, , size = NaN] = option.units.find(([, spellings]) => spellings.test(typed)) ?? [];
  const plain = Math.round(Number(amount) * size) / option.size;
  const example = Number.isSafeInteger(plain) ? `. For ${amount} ${unit}, write ${name} ${plain}` : '';
  return `Give the ${option.takes} without a unit${example}\n`;
}
