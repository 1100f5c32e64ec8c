/** Two lists that have to agree: what the screens of a phone ask for, and what a phone may ask for. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { isCallName, PHONE_CALL_NAMES } from '../../../../main/api/calls.ts';

const ROOT = join(import.meta.dirname, '../../../..');
/** Screens and dialogs to which nothing leads on a phone. */
const ELSEWHERE = new RegExp(
  `^renderer/features/(${[
    'diagnostics/.*',
    'settings/.*',
    'team/.*',
    'transfer/.*',
    'history/(TrashView|GoBackDialog)',
  ].join('|')})\\.svelte$`,
);
/** Modules of the phone's screens ask for these on computers alone: for what was merged by itself, for letting devices in, to make, rename or keep a folder as a whole, and for addresses of files. */
const ON_COMPUTERS = [
  'activity',
  'answerDoor',
  'answerEverywhere',
  'closeDoor',
  'door',
  'everywhere',
  'keepFolder',
  'linkFile',
  'openDoor',
  'setBucket',
];

const IMPORTED = /\bimport (?!type\b)[^;]*?'(\.[^']+\.(?:ts|svelte))'|\bimport\('(\.[^']+)'\)/g;
const CALLED = /\b(?:client|api)\.(\w+)\(/gi;

/** The sources of the window that a phone can come to, from its first page on. */
function sourcesOnPhone(): readonly string[] {
  const texts = new Map<string, string>();
  const waiting = ['renderer/main.ts'];
  for (let file = waiting.pop(); file !== undefined; file = waiting.pop()) {
    if (texts.has(file) || ELSEWHERE.test(file) || !file.startsWith('renderer/')) continue;
    const text = readFileSync(join(ROOT, file), 'utf8');
    texts.set(file, text);
    for (const [, fixed, later] of text.matchAll(IMPORTED)) waiting.push(join(dirname(file), fixed ?? later ?? ''));
  }
  return [...texts.values()];
}

test('PH-2 a phone may make the calls of its screens, and no others', () => {
  const called = new Set(
    sourcesOnPhone()
      .flatMap((text) => [...text.matchAll(CALLED)].map(([, name = '']) => name))
      .filter(isCallName),
  );
  assert.deepEqual([...called].sort(), [...PHONE_CALL_NAMES, ...ON_COMPUTERS].sort());
});
