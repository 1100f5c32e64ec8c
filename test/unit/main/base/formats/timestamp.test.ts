import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { parseTimestamp } from '../../../../../main/base/formats/timestamp.ts';

const zone = process.env['TZ'];
before(() => (process.env['TZ'] = 'Europe/Berlin'));
after(() => {
  if (zone === undefined) delete process.env['TZ'];
  else process.env['TZ'] = zone;
});

test('a time without a zone is local', () => {
  const cases: Readonly<Record<string, string>> = {
    '2026-12-21': '2026-12-20T23:00:00.000Z',
    '2026-12': '2026-11-30T23:00:00.000Z',
    '2026-12-21T16:40': '2026-12-21T15:40:00.000Z',
    '2026-07-21 16:40:05': '2026-07-21T14:40:05.000Z',
    '2026-12-21T16:40:05,25': '2026-12-21T15:40:05.250Z',
    '2026-12-21T16:40Z': '2026-12-21T16:40:00.000Z',
    '2026-12-21T16:40-0330': '2026-12-21T20:10:00.000Z',
    '2026-12-21T16:40:00+02': '2026-12-21T14:40:00.000Z',
    // An unencoded + arrives as a space.
    '2026-12-21T16:40:00.000 02:00': '2026-12-21T14:40:00.000Z',
    'Mon, 21 Dec 2026 16:40:00 GMT': '2026-12-21T16:40:00.000Z',
    '21 Dec 2026 16:40': '2026-12-21T15:40:00.000Z',
  };
  for (const [text, expected] of Object.entries(cases))
    assert.equal(new Date(parseTimestamp(text)).toISOString(), expected, text);
});

test('a bare number or an impossible date is rejected', () => {
  for (const text of [
    '',
    '5',
    '2026',
    '03/04/2026',
    '2026-02-30',
    '2026-13-01',
    '2026-12-21T25:00',
    '2026-12-21T16',
    '1797888589324',
    'yesterday',
  ]) {
    assert.ok(Number.isNaN(parseTimestamp(text)), text);
  }
});
