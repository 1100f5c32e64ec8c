/** The numbers of the manual's limits come from the constants in the source. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { LIMIT_LINK, LIMIT_PAGES, withLimits } from '../../../../main/scripts/limits.ts';

const ROOT = new URL('../../../../', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, ROOT), 'utf8').replaceAll('\r\n', '\n');

function fill(page: string, source: string): string {
  const files: Readonly<Record<string, string>> = { 'docs/page.md': page, 'p2p/some.ts': source };
  return withLimits('docs/page.md', (path) => files[path] ?? assert.fail(`there is no file ${path}`));
}

const numberOf = (names: string, source: string): string | undefined =>
  /^\[(.*)\]/.exec(fill(`[](../p2p/some.ts "${names}")`, source))?.[1];

test('each limit has the value of its constant', () => {
  for (const path of LIMIT_PAGES) {
    const written = new Set(read(path).match(LIMIT_LINK));
    const outdated = (withLimits(path, read).match(LIMIT_LINK) ?? []).filter((link) => !written.has(link));
    assert.deepEqual(outdated, [], `${path} lacks ${outdated.join(', ')}: run "npm run openapi"`);
  }
});

test('every other number of the limits is an HTTP status, a level, or marked as an estimate', () => {
  const prose = read('docs/limits.md')
    .replaceAll(LIMIT_LINK, '')
    .replaceAll(/\]\([^)]*\)|`[^`]*`|UTF-\d+|IPv6/g, '')
    .replaceAll(/(?:\(|with |status )[45]\d\d\b|(?:about|level) [\d,.]+/g, '');
  assert.deepEqual(prose.match(/.{0,30}\d+/g), null);
});

test('only the text of a link with a constant is rewritten', () => {
  const page = (number: string): string =>
    `See [5](other.md) and [6](../p2p/some.ts). Up to [${number}](../p2p/some.ts "KEYS_MAX") keys (400).`;
  assert.equal(fill(page('7'), 'const KEYS_MAX = 1_000;'), page('1,000'));
});

test('the name of a constant gives its unit, and no number is rounded', () => {
  for (const [name, value, expected] of [
    ['ITEMS_MAX', '1_048_576', '1,048,576'],
    ['CELLS_MAX', '32e6', '32 million'],
    ['NAME_BYTES_MAX', '128', '128 bytes'],
    ['TEXT_BYTES_MAX', '500_000', '500,000 bytes'],
    ['FILE_BYTES_MAX', '2 * 1024 ** 3', '2 GiB'],
    ['BODY_BYTES_MAX', '(1024 + 512) * 1024', '1,536 KiB'],
    ['HEAP_MIB_MAX', '1_024', '1 GiB'],
    ['IDLE_MS', '3_600_000', '1 hour'],
    ['WAIT_MS', '180_000 / 2', '90 seconds'],
    ['AFTER_S_MAX', '100 * 365 * 86_400', '100 years'],
  ] as const)
    assert.equal(numberOf(name, `export const ${name} = ${value};`), expected);
});

test('a limit may be a property, use other constants, or stand for several equal ones', () => {
  const source = 'const A = 128; const B = A - 32; const C = 96; const BOUNDS = { totalMs: B * 1_000 } as const;';
  assert.equal(numberOf('BOUNDS.totalMs', source), '96 seconds');
  assert.equal(numberOf('B, C', source), '96');
  assert.throws(() => numberOf('A, B', source), /one number for A, B, which are 128, 96/);
});

test('a constant that is gone or cannot be evaluated is an error', () => {
  for (const [name, source, message] of [
    ['MAX', 'const OTHER = 1;', /p2p\/some.ts has no constant MAX/],
    ['MAX', 'let MAX = 1;', /no constant MAX/],
    ['MAX', 'function f() { const MAX = 1; }', /no constant MAX/],
    ['MAX', "import { MIB } from './units.ts'; const MAX = 2 * MIB;", /no constant MIB/],
    ['BOUNDS.max', 'const BOUNDS = { min: 1 };', /no constant BOUNDS.max/],
    ['BOUNDS.max', 'const BOUNDS = { max: 1, ...others };', /no constant BOUNDS.max/],
    ['MAX', 'const MAX = Math.max(1, 2);', /plain arithmetic, but has Math.max\(1, 2\)/],
    ['MAX', 'const MAX = 1 << 4;', /plain arithmetic/],
    ['MAX', 'const MAX = 1 / 3;', /not a positive integer/],
  ] as const)
    assert.throws(() => numberOf(name, source), message);
});
