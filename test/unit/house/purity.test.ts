/** Project conventions that the compiler cannot check. */
import assert from 'node:assert/strict';
import { globSync, readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { test } from 'node:test';

const ROOT = join(import.meta.dirname, '../../..');
const SOURCE = /\.(ts|js|cjs|svelte|css|html)$/;

const FORBIDDEN = [
  'Date',
  'Math.random',
  'setTimeout',
  'setInterval',
  'setImmediate',
  'queueMicrotask',
  'performance',
  'Promise',
  'await',
  'async',
  'process.',
  'require(',
  'import(',
];
/** The ports declare asynchronous methods, and the driver awaits them. The engine renames no files. */
const IMPURE = ['p2p/ports.ts', 'p2p/rename.ts', 'p2p/node/driver.ts'];
/** These contain Logseq's keyword for a task as data. */
const WITH_TASKS = [
  'main/exchange/imports/readers/logseq/page.ts',
  'test/unit/main/exchange/imports/earlier-imports.test.ts',
  'test/unit/main/exchange/imports/readers/logseq.test.ts',
];

function filesUnder(folder: string): string[] {
  return readdirSync(join(ROOT, folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && SOURCE.test(entry.name) && !entry.parentPath.includes('node_modules'))
    .map((entry) =>
      join(entry.parentPath, entry.name)
        .slice(ROOT.length + 1)
        .replaceAll(sep, '/'),
    );
}

const textOf = (file: string): string => readFileSync(join(ROOT, file), 'utf8');
/** The source of a file without comments and string literals. */
const codeOf = (file: string): string =>
  textOf(file).replaceAll(/\/\*[\s\S]*?\*\/|'(?:[^'\\\n]|\\.)*'|\/\/[^\n]*/g, ' ');
const commentsOf = (file: string): string => (textOf(file).match(/\/\*[\s\S]*?\*\/|\/\/[^\n]*/g) ?? []).join('\n');

const everything = ['p2p', 'storage', 'main', 'renderer', 'test'].flatMap(filesUnder);

test('the engine uses no clock, randomness, timer or promise', () => {
  const pure = filesUnder('p2p').filter((file) => !file.startsWith('p2p/libp2p/') && !IMPURE.includes(file));
  assert.ok(pure.length > 40, 'expected over 40 engine files');
  const words = FORBIDDEN.map(
    (word) => new RegExp(`(?<![\\w.$#])${RegExp.escape(word)}${/\w$/.test(word) ? '\\b' : ''}`),
  );
  const broken = pure.flatMap((file) =>
    FORBIDDEN.filter((_, index) => words[index]?.test(codeOf(file))).map((word) => `${file}: ${word}`),
  );
  assert.deepEqual(broken, []);
});

test('no comment marks unfinished work', () => {
  const marks = new RegExp(`\\b(${['TO', 'FIX', 'XX'].join('|')})(?:DO|ME|X)\\b`);
  assert.deepEqual(
    everything.filter((file) => marks.test(WITH_TASKS.includes(file) ? commentsOf(file) : textOf(file))),
    [],
  );
});

test('the product never sets HTML from text', () => {
  const unsafe = /\{@html|\.innerHTML\s*=|insertAdjacentHTML|document\.write/;
  assert.deepEqual(
    everything.filter((file) => /^(renderer|main)\//.test(file) && unsafe.test(textOf(file))),
    [],
  );
});

test('rule ids are unique, and match the ids in test titles', () => {
  const rules = globSync('test/rules/*.md', { cwd: ROOT }).flatMap((page) =>
    [...textOf(page).matchAll(/^- \*\*([A-Z]{2}-\d+)\*\*/gm)].map(([, id = '']) => id),
  );
  assert.deepEqual(
    rules.filter((id, index) => rules.indexOf(id) !== index),
    [],
    'duplicate rule ids',
  );
  const titles = everything
    .filter((file) => file.endsWith('.test.ts') || file.startsWith('test/contract/'))
    .flatMap((file) =>
      [...textOf(file).matchAll(/\b(?:test|it|describe)\(\s*(['"`])(.*?)\1,/g)].map(([, , title = '']) => title),
    );
  const tested = new Set(titles.flatMap((title) => title.match(/\b[A-Z]{2}-\d+\b/g) ?? []));
  assert.deepEqual(
    [...tested].filter((id) => !rules.includes(id)),
    [],
    'titles without a rule',
  );
  // These rules are covered by the simulator's checkers or by the test of another rule.
  const elsewhere = new Set(['CV-1', 'QP-6', 'QP-7', 'QP-8', 'QP-9', 'MB-11', 'MB-12', 'MB-110', 'AE-5']);
  const core = rules.filter((id) => /^(RG|CV|QP|MB|AE|TR|HH|ST|CQ|WR)-/.test(id) && !elsewhere.has(id));
  assert.deepEqual(
    core.filter((id) => !tested.has(id)),
    [],
    'rules without a test',
  );
});

test('no test waits for a time instead of a state', () => {
  const waits = new RegExp(`\\bwaitFor${'Timeout'}\\(`);
  assert.deepEqual(
    everything.filter((file) => file.startsWith('test/') && waits.test(textOf(file))),
    [],
  );
});

test('no path is the pathname of a URL', () => {
  // On Windows a pathname begins with `/C:`, and spaces in it are encoded as `%20`.
  const byHand = /new URL\([^()]*import\.meta\.url\)\.pathname/;
  assert.deepEqual(
    everything.filter((file) => byHand.test(textOf(file))),
    [],
  );
});

test('only standardInput() uses process.stdin, which Electron empties on Windows', () => {
  const direct = /\bprocess\.stdin\b|\bstdin\b[^{}]*\}\s*(?:=\s*process\b|from\b)/;
  assert.deepEqual(
    everything.filter((file) => !file.startsWith('test/') && direct.test(codeOf(file))),
    ['main/base/device/standard-input.ts'],
  );
});
