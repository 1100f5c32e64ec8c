/** The calls that a phone's screens make must be exactly the calls declared with `phone`. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { test } from 'node:test';
import { isCallName, PHONE_CALL_NAMES } from '../../../../main/server/api/calls.ts';

const ROOT = join(import.meta.dirname, '../../../..');
/** Screens and dialogs that cannot be opened on a phone. */
const ELSEWHERE = new RegExp(
  `^renderer/[^/]+/(${[
    'backups/.*',
    'diagnostics/.*',
    'mirror/.*',
    'settings/.*',
    'team/.*',
    'other-teams/.*',
    'transfer/.*',
    'history/(TrashView|RestoreDialog)',
  ].join('|')})\\.svelte$`,
);
/** Calls that modules shared with the phone make only on a computer. */
const ON_COMPUTERS = [
  'activity',
  'answerDoor',
  'answerEverywhere',
  'closeDoor',
  'dataEncryption',
  'door',
  'duplicateFolder',
  'edit',
  'edits',
  'endEdit',
  'everywhere',
  'flushEdit',
  'keepEverything',
  'keepFolder',
  'keepLocal',
  'limitLocalCopies',
  'linkFile',
  'localCopies',
  'localFiles',
  'mirrors',
  'nextExport',
  'openDoor',
  'setBucket',
  'setMachine',
  'startExport',
  'stopExport',
  'takeComments',
  'takeReminders',
  'unsyncedChanges',
];

const IMPORTED =
  /\b(?:import (?!type\b)[^;]*?|export \{[^}]*\} from )'(\.[^']+\.(?:ts|svelte))'|\bimport\('(\.[^']+)'\)/g;
const CALLED = /\b(?:client|api)\.(\w+)\(/gi;

/** The sources that a phone can load, found by following imports from the entry point. */
function sourcesOnPhone(): readonly string[] {
  const texts = new Map<string, string>();
  const waiting = ['renderer/main.ts'];
  for (let file = waiting.pop(); file !== undefined; file = waiting.pop()) {
    if (texts.has(file) || ELSEWHERE.test(file) || !/^(renderer|main\/shared)\//.test(file)) continue;
    const text = readFileSync(join(ROOT, file), 'utf8');
    texts.set(file, text);
    for (const [, fixed, later] of text.matchAll(IMPORTED))
      waiting.push(posix.join(posix.dirname(file), fixed ?? later ?? ''));
  }
  return [...texts.values()];
}

test('a phone may make the calls of its screens, and no others', () => {
  const called = new Set(
    sourcesOnPhone()
      .flatMap((text) => [...text.matchAll(CALLED)].map(([, name = '']) => name))
      .filter(isCallName),
  );
  assert.deepEqual(
    [...called].sort(),
    [...PHONE_CALL_NAMES, ...ON_COMPUTERS].sort(),
    'If a screen is not for phones, add it to ELSEWHERE in this file.',
  );
});
