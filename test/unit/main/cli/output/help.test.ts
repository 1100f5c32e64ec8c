import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ALL_COMMANDS } from '../../../../../main/cli/commands.ts';
import { helpOf, overview } from '../../../../../main/cli/output/help.ts';
import { closestCommands } from '../../../../../main/cli/output/suggestions.ts';

test('all help fits into 80 columns', () => {
  const lines = [overview(), ...ALL_COMMANDS.map(({ name }) => helpOf(name))].join('').split('\n');
  assert.deepEqual(
    lines.filter((line) => line.length > 80),
    [],
  );
});

test('the overview aligns each command on one line, and starts with the basic ones', () => {
  const lines = overview().split('\n');
  const starts = ALL_COMMANDS.map(({ name, does }) =>
    lines.find((line) => line.startsWith(`  ${name} `))?.indexOf(does),
  );
  assert.deepEqual([...new Set(starts)], [20]);
  assert.match(overview(), /\nBASIC COMMANDS\n {2}start .*\n {2}get .*\n {2}put .*\n {2}del /);
});

test("a command's help lists each of its options, actions and examples", () => {
  for (const { name, describedOptions, actions = {}, examples } of ALL_COMMANDS) {
    const options = Object.keys(describedOptions).map((option) => `--${option}`);
    for (const term of [...options, ...Object.keys(actions)]) assert.ok(helpOf(name)?.includes(`\n  ${term} `), term);
    for (const example of examples) assert.ok(helpOf(name)?.includes(`\n  $ ${example}\n`), example);
  }
});

test('a suggestion names all equally close commands, and none for an unrelated word', () => {
  assert.deepEqual(closestCommands(ALL_COMMANDS, 'dup'), ['due']);
  assert.deepEqual(closestCommands(ALL_COMMANDS, 'dupl'), ['duplicate', 'duplicate-folder']);
  assert.deepEqual(closestCommands(ALL_COMMANDS, 'compeltoin'), ['completion']);
  for (const word of ['', 'nonsense', 'constructor']) assert.deepEqual(closestCommands(ALL_COMMANDS, word), []);
});
