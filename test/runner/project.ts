/** The project's files, and the state that checks and tests keep in `.cache` between runs. */
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';

export const ROOT = resolve(import.meta.dirname, '../..');
export const CACHE = join(ROOT, '.cache');

/** The files that match, as sorted paths relative to the project, with forward slashes on every system. */
export function findFiles(patterns: readonly string[]): readonly string[] {
  return globSync(patterns, { cwd: ROOT, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(ROOT, join(entry.parentPath, entry.name)).replaceAll(sep, '/'))
    .sort();
}

/** A missing or truncated cache file counts as empty. */
export function readCache<T>(name: string): Record<string, T> {
  try {
    return JSON.parse(readFileSync(join(CACHE, name), 'utf8')) as Record<string, T>;
  } catch {
    return {};
  }
}

export function updateCache<T>(name: string, entries: Readonly<Record<string, T>>): void {
  const file = join(CACHE, name);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, JSON.stringify({ ...readCache(name), ...entries }, null, 2));
}
