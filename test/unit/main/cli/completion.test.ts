// @needs shells
/** Types command lines into the real shells, and checks what Tab completes. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { promisify } from 'node:util';
import { completionScript } from '../../../../main/cli/completion/scripts.ts';
import { PATIENCE_MS } from '../../../patience.ts';
import { assertDeclared } from '../../../provide/need.ts';

/** The typed arguments, and their last word after Tab. The folder has `report.csv`, `records/` and `my plan.md`. */
const CASES: readonly (readonly [typed: string, completed: string])[] = [
  ['confl', 'conflicts'],
  ['--data-dir records --json confl', 'conflicts'],
  ['--data', '--data-dir'],
  ['help compl', 'completion'],
  ['completion z', 'zsh'],
  ['backups l', 'list'],
  ['backups --keep 3 set re', 'records'],
  ['backups run re', 're'],
  ['people access ed', 'editor'],
  ['access Laptop re', 'reader'],
  ['put notes a --if-a', '--if-absent'],
  ['get notes a --if-a', '--if-a'],
  ['put notes a -- --if-a', '--if-a'],
  ['put notes a --w q', 'quorum'],
  ['start --create', '--create-team'],
  ['export --format x', 'xlsx'],
  ['export --format=x', '--format=xlsx'],
  ['import --on-conflict o', 'overwrite'],
  ['import rep', 'report.csv'],
  ['import my', 'my plan.md'],
  ['get notes a --file rep', 'report.csv'],
  ['get notes rep', 'rep'],
  ['mirror --team=A notes re', 'records'],
];

/**
 * bash and zsh complete only in a terminal, which zsh's `zpty` provides. The function `ringleaf` prints its last
 * argument. Arguments: the shell's command, its setup, and the lines to type.
 */
const TYPIST = String.raw`
zmodload zsh/zpty
zpty shell $1
zpty -w shell "$2"'; ringleaf() { for last in "$@"; do :; done; echo "<$last>"; }; PS1=rea"dy>"'
zpty -r shell output '*ready>*'
for typed in $@[3,-1]; do
  zpty -w shell "ringleaf $typed"$'\t'
  zpty -r shell output '*<*>*ready>*'
  print -r -- $output
done
zpty -d shell`;

async function run(t: TestContext, shell: string, program: string, args: readonly string[]): Promise<string> {
  assertDeclared('shells');
  const cwd = mkdtempSync(join(tmpdir(), 'ringleaf-completion-'));
  t.after(() => rmSync(cwd, { recursive: true, force: true }));
  mkdirSync(join(cwd, 'records'));
  for (const name of ['report.csv', 'my plan.md']) writeFileSync(join(cwd, name), '');
  writeFileSync(join(cwd, '_ringleaf'), completionScript(shell) ?? '');
  // bash outlives its terminal, and would write its history into the folder while that is being deleted.
  const env = { PATH: process.env['PATH'], HOME: cwd, TERM: 'dumb', HISTFILE: '' };
  const { stdout, stderr } = await promisify(execFile)(program, args, { cwd, env, timeout: PATIENCE_MS });
  assert.equal(stderr, '');
  return stdout;
}

async function assertTyped(t: TestContext, shell: string, options: string, setup: string): Promise<void> {
  const lines = CASES.map(([typed]) => typed);
  assertCompleted(await run(t, shell, 'zsh', ['-fc', TYPIST, 'typist', `${shell} ${options}`, setup, ...lines]));
}

function assertCompleted(output: string): void {
  const words = [...output.matchAll(/<(.*?)\/?>/g)].map(([, word]) => word);
  assert.deepEqual(
    CASES.map(([typed], at) => [typed, words[at]]),
    CASES,
  );
}

test('bash completes commands, actions, options, choices and files', (t) =>
  assertTyped(t, 'bash', '--norc --noprofile -i', 'eval "$(cat _ringleaf)"'));

test('zsh completes them with the evaluated script', (t) =>
  assertTyped(t, 'zsh', '-fi', 'autoload compinit; compinit -u -D; eval "$(cat _ringleaf)"'));

// @tier ci
test('zsh completes them with the script in its fpath', (t) =>
  assertTyped(t, 'zsh', '-fi', 'fpath=($PWD $fpath); autoload compinit; compinit -u -D'));

test('fish completes them', async (t) => {
  // `complete -C` also lists fuzzy matches, which Tab would use only as a last resort.
  const script = String.raw`source _ringleaf
    for typed in $argv
      set -l last (string split -- ' ' $typed)[-1]
      set -l found (complete -C "ringleaf $typed" | string replace -r '\t.*' '' | string match -- "$last*")
      set -q found[1]; or set found $last
      echo "<$found>"
    end`;
  assertCompleted(await run(t, 'fish', 'fish', ['--no-config', '-c', script, '--', ...CASES.map(([typed]) => typed)]));
});

test('another shell has no script', () => {
  for (const shell of ['', 'powershell', 'constructor']) assert.equal(completionScript(shell), undefined);
});
