/** Decides which test files share a process. Most unit tests take less time than loading the modules that they test. */
import { readFileSync } from 'node:fs';
import { OWN_PROCESS } from './plan.ts';

/** The title of the step that `group-entry.ts` runs after each file. It is not counted as a test. */
export const END_OF_FILE = 'end of a file in a group';
/** The title of the empty suite with which `group-entry.ts` begins each file. */
export const START_OF_FILE = 'start of a file in a group';

export const GROUP_FILES_MAX = 64;
/** These can change the process for the files that follow, or depend on being the first to load a module. */
const PROCESS_STATE = /\b(?:globalThis|registerHooks|process\.(?:chdir|on|once|memoryUsage))\b|process\.env\S* = /;

/** These are the only files with real members that gain from sharing a process. */
export function usesSharedFixture(file: string): boolean {
  return /\b(?:useSharedTeam|setStage|shareStage)\(|harness\/local-members\.ts/.test(readFileSync(file, 'utf8'));
}

/** Splits `files` into groups of neighbours. A file that needs its own process forms a group of one. */
export function groupFiles(files: readonly string[], filesMax = GROUP_FILES_MAX): readonly (readonly string[])[] {
  const needsOwnProcess = (file: string): boolean =>
    OWN_PROCESS.some((path) => file.startsWith(path)) || PROCESS_STATE.test(readFileSync(file, 'utf8'));
  const groups = files.filter(needsOwnProcess).map((file) => [file]);
  const bySide = new Map<string, string[]>();
  for (const file of files.filter((one) => !groups.some(([alone]) => alone === one))) {
    const side = /^test\/(?:unit\/|e2e\/)?[^/]+/.exec(file)?.[0] ?? '';
    const group = bySide.get(side);
    if (group !== undefined && group.length < filesMax) group.push(file);
    else {
      const next = [file];
      bySide.set(side, next);
      groups.push(next);
    }
  }
  return groups;
}
