/** Finds the programs that tests and benchmarks run. */
import { accessSync, constants, statSync } from 'node:fs';
import { delimiter, join } from 'node:path';

/** The path of a program in the folders of `path`, or `undefined`. */
export function findProgram(name: string, path = process.env['PATH'] ?? ''): string | undefined {
  const file = process.platform === 'win32' ? `${name}.exe` : name;
  const folders = path.split(delimiter).filter(Boolean);
  return folders.map((folder) => join(folder, file)).find(isExecutable);
}

/** @throws if the program is missing. The message names the command that installs it. */
export function requireProgram(name: string, packages: readonly string[] = [name]): string {
  const found = findProgram(name);
  if (found === undefined) throw new Error(`${name} is missing. To provide it: ${installAdvice(packages)}`);
  return found;
}

/** @param packages Debian's names. */
export function installAdvice(packages: readonly string[]): string {
  const command = `apt-get install ${packages.join(' ')}`;
  if (findProgram('apt-get') === undefined) return `install ${packages.join(' and ')} with your package manager`;
  return isRoot() ? command : `sudo ${command}`;
}

export function isRoot(): boolean {
  return process.getuid?.() === 0;
}

export function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}
