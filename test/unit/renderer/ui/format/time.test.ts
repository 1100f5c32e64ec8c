import assert from 'node:assert/strict';
import { test } from 'node:test';
import { dateLocale } from '../../../../../renderer/ui/format/date-format.ts';
import { relativeTime } from '../../../../../renderer/ui/format/time.ts';

const intl = new Intl.RelativeTimeFormat('en', { numeric: 'auto', style: 'narrow' });
const spelledOut = new Intl.RelativeTimeFormat('en', { numeric: 'auto', style: 'long' });
const UNITS = [
  ['year', 365 * 86_400],
  ['month', 30 * 86_400],
  ['week', 7 * 86_400],
  ['day', 86_400],
  ['hour', 3_600],
  ['minute', 60],
] as const;

test('relative times match those of Intl', () => {
  for (let seconds = 45; seconds < 20 * 365 * 86_400; seconds = Math.ceil(seconds * 1.01)) {
    for (const from of [-seconds, seconds]) {
      const [unit, size] = UNITS.find(([, length]) => seconds >= length) ?? ['minute', 60];
      const count = Math.round(from / size);
      // "last week" rather than "last wk."
      const format = Math.abs(count) === 1 && size > 86_400 ? spelledOut : intl;
      assert.equal(relativeTime(from * 1_000, 0), format.format(count, unit), `${from} s`);
    }
  }
});

test('near times are just now, invalid ones are named', () => {
  assert.deepEqual(
    [-44, 0, 44].map((seconds) => relativeTime(seconds * 1_000, 0)),
    ['just now', 'just now', 'just now'],
  );
  assert.equal(relativeTime(Number.NaN, 0), 'unknown time');
});

test("English dates use the system's hour cycle", () => {
  const at = new Date(2026, 11, 21, 16, 40);
  const written = (language: string): string => {
    const { locale, hourCycle } = dateLocale(language);
    return new Intl.DateTimeFormat(locale, {
      weekday: 'long',
      day: 'numeric',
      month: 'long',
      hour: '2-digit',
      minute: '2-digit',
      hourCycle,
    })
      .format(at)
      .replaceAll('\u202f', ' ');
  };
  assert.match(written('de-DE'), /^Monday 21 December\D+16:40$/);
  assert.equal(written('fr-FR'), written('de-DE'));
  assert.match(written('en-US'), /^Monday, December 21\D+04:40 PM$/);
  assert.match(written('hi-IN'), /^Monday 21 December\D+04:40 pm$/i);
});
