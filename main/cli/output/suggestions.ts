/** Suggests the command or option that the user may have meant. */
import type { Command } from '../command.ts';

const SUGGESTIONS_MAX = 3;
/** A shorter word is within two edits of unrelated commands. */
const TWO_TYPOS_LETTERS_MIN = 6;
const PREFIX_LETTERS_MIN = 3;
const OTHER_NAMES: Readonly<Record<string, string>> = {
  add: 'put',
  set: 'put',
  write: 'put',
  read: 'get',
  cat: 'get',
  show: 'get',
  delete: 'del',
  rm: 'del',
  list: 'ls',
  keys: 'ls',
  find: 'search',
  merge: 'resolve',
  move: 'mv',
  rename: 'mv',
  copy: 'duplicate',
  cp: 'duplicate',
  log: 'history',
  permissions: 'access',
  version: '--version',
};

/** Suggests the option for an abbreviated or mistyped `--typed`. */
export function closestOption({ options }: Command, typed: string): string | undefined {
  return options.find((option) => option.startsWith(`${typed}-`) || isWithinEdits(typed, option, 1));
}

/** Suggests commands for a common synonym, a typo or an abbreviation. */
export function closestCommands(commands: readonly Pick<Command, 'name'>[], name: string): readonly string[] {
  const typed = name.toLowerCase();
  const synonym = Object.hasOwn(OTHER_NAMES, typed) ? OTHER_NAMES[typed] : undefined;
  if (synonym !== undefined) return [synonym];
  const names = commands.map((command) => command.name);
  const bestFirst = [
    names.filter((one) => one === typed),
    names.filter((one) => isWithinEdits(typed, one, 1)),
    names.filter((one) => typed.length >= PREFIX_LETTERS_MIN && one.startsWith(typed)),
    names.filter((one) => typed.length >= TWO_TYPOS_LETTERS_MIN && isWithinEdits(typed, one, 2)),
  ];
  return bestFirst.find((found) => found.length > 0)?.slice(0, SUGGESTIONS_MAX) ?? [];
}

/** An edit inserts, deletes or replaces a letter, or swaps two adjacent letters. */
function isWithinEdits(typed: string, meant: string, edits: number): boolean {
  if (typed === meant) return true;
  if (edits === 0) return false;
  let same = 0;
  while (typed[same] === meant[same]) same += 1;
  const [a, b] = [typed.slice(same), meant.slice(same)];
  return (
    isWithinEdits(a.slice(1), b, edits - 1) ||
    isWithinEdits(a, b.slice(1), edits - 1) ||
    isWithinEdits(a.slice(1), b.slice(1), edits - 1) ||
    (a[0] === b[1] && a[1] === b[0] && isWithinEdits(a.slice(2), b.slice(2), edits - 1))
  );
}
