/** Finds the tests that a change can affect. */
import { posix } from 'node:path';

/** Matches static, dynamic and side-effect imports. */
const IMPORT = /\b(?:from|import)\s*\(?\s*'(\.[^'?]*)/g;
/** Type imports have no effect at run time; `check:types` covers them. */
const TYPE_IMPORT = /^\s*(?:import|export) type [^;=]*? from '[^']*';/gm;
/** Matches workers, child processes and data that a module locates relative to itself. */
const OWN_PATH = /import\.meta\.dirname,\s*'([^']+)'|'([^']+)',\s*import\.meta\.url/g;

/** Dependencies that the source does not show, by the folder of the tests that have them. */
const IMPLICIT: Readonly<Record<string, readonly string[]>> = {
  'test/': ['package.json', 'package-lock.json', 'test/run.ts', 'test/runner', 'test/seed.ts'],
  'test/e2e/': [
    'renderer',
    'main',
    'p2p',
    'storage',
    'build',
    'docs/guide',
    'README.md',
    'vite.config.ts',
    'electron-builder.yml',
  ],
};

/** A dependency on a whole folder, or an implicit one, is weak evidence. It counts as this many imports. */
const WEAK_DISTANCE = 4;

/**
 * Maps each affected test file to its distance from the change: 0 if the test itself changed, 1 if it imports a changed
 * file, and so on.
 *
 * @param sources The text of every module, by path.
 */
export function findAffected(
  sources: ReadonlyMap<string, string>,
  changed: readonly string[],
): ReadonlyMap<string, number> {
  const distances = new Map(changed.map((file) => [file, 0]));
  const dependents = new Map<string, string[]>();
  const queue = [...changed];
  const reach = (file: string, distance: number): void => {
    if (distance >= (distances.get(file) ?? Infinity)) return;
    distances.set(file, distance);
    queue.push(file);
  };

  for (const [file, source] of sources) {
    for (const path of referencesOf(file, source)) {
      dependents.set(path, [...(dependents.get(path) ?? []), file]);
      if (changed.some((other) => isInside(other, path))) reach(file, WEAK_DISTANCE);
    }
    if (!isTest(file)) continue;
    const implicit = Object.entries(IMPLICIT).flatMap(([folder, paths]) => (file.startsWith(folder) ? paths : []));
    if (implicit.some((path) => changed.some((other) => other === path || isInside(other, path))))
      reach(file, WEAK_DISTANCE);
  }
  for (const file of queue)
    for (const dependent of dependents.get(file) ?? []) reach(dependent, (distances.get(file) ?? 0) + 1);

  return new Map([...distances].filter(([file]) => isTest(file) && sources.has(file)));
}

/** The files and folders that a module refers to. A glob counts as its folder. */
function referencesOf(file: string, source: string): readonly string[] {
  const matches = [...source.replaceAll(TYPE_IMPORT, '').matchAll(IMPORT), ...source.matchAll(OWN_PATH)];
  const paths = matches.map(([, first, second]) =>
    posix.join(posix.dirname(file), (first ?? second ?? '').replace(/[^/]*\*.*/, '')).replace(/\/$/, ''),
  );
  // A unit test locates the project's root to read sources or docs. Other modules use the root to find `dist` or `.cache`.
  return paths.filter((path) => path !== '.' || file.startsWith('test/unit/'));
}

function isInside(file: string, folder: string): boolean {
  return folder === '.' || file.startsWith(`${folder}/`);
}

export function isTest(file: string): boolean {
  return file.endsWith('.test.ts');
}
