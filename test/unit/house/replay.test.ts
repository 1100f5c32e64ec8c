import assert from 'node:assert/strict';
import { test } from 'node:test';
import { differences, scriptDifferences } from '../../replay/compare.ts';
import { pipedCommands } from '../../replay/coverage.ts';
import type { Answers } from '../../replay/player.ts';
import { readAnswers, readScripts } from '../../replay/script.ts';

test('a new field is no difference, unlike a changed or missing field and a new item', () => {
  assert.deepEqual(differences({ keys: [{ key: 'a' }] }, { keys: [{ key: 'a', size: 1 }], next: 'a' }), []);
  assert.deepEqual(differences({ body: { size: 1, next: null } }, { body: { size: '1' } }), [
    'body.size: 1 → "1"',
    'body.next: null → missing',
  ]);
  assert.deepEqual(differences({ keys: ['a', 'c'] }, { keys: ['a', 'b', 'c'] }), ['keys.1: [] → ["b"]']);
});

test('a new column of piped output is a difference, even at the end', () => {
  assert.deepEqual(differences({ stdout: ['name  role'] }, { stdout: ['name  role  zone'] }), [
    'stdout.0: "name  role" → "name  role  zone"',
  ]);
});

test('a step without a recorded answer is a difference, and so is an answer without a step', () => {
  assert.deepEqual(scriptDifferences({ same: 1, gone: 2 }, { same: 1, added: 3 }), [
    'gone › : 2 → missing',
    'added › not recorded: run "npm run record"',
  ]);
});

test('the replay has the piped output of every released command', () => {
  const help = readAnswers('commands')['ringleaf --help'] as { stdout: Answers };
  const released = Object.keys(help.stdout);
  assert.ok(released.includes('duplicate-folder'), 'the summary of the help lacks commands');
  const covered = readScripts().flatMap(({ name, steps }) => pipedCommands(steps, readAnswers(name)));
  const missing = released.filter((name) => !covered.includes(name));
  assert.deepEqual(missing, [], `add a successful step without --json to a script for: ${missing.join(', ')}`);
});
