/**
 * Reads the tiers that a test file declares in comments. Node ignores comments, so `node --test FILE` runs every test.
 * CONTRIBUTING.md describes the syntax.
 */

export const TIERS = ['quick', 'ci', 'full'] as const;
export type Tier = (typeof TIERS)[number];

const FLAGS = ['ordered', 'serial', 'slow'] as const;

export interface Declarations {
  /** The tier of the tests that declare none. */
  readonly tier: Tier;
  readonly tests: readonly { readonly title: string; readonly tier: Tier }[];
  readonly flags: readonly (typeof FLAGS)[number][];
}

/** A part of a file: either only the tests with these titles, or all tests except those. */
export interface Part {
  readonly mode: 'only' | 'except';
  readonly titles: readonly string[];
}

export const WHOLE: Part = { mode: 'except', titles: [] };

const DECLARATION = /^ *\/\/ @(?!ts-)([^:\r\n]*).*/gm;
const TEST_CALL = /^\s*(?:test|it|describe)\(\s*(['"`])((?:\\.|(?!\1).)+)\1,/;

/** @throws if a declaration is unknown or misplaced. */
export function parseDeclarations(file: string, source: string): Declarations {
  let fileTier: Tier = 'quick';
  const tests = [];
  const flags: Declarations['flags'][number][] = [];
  for (const { 0: line, 1: name, index } of source.matchAll(DECLARATION)) {
    const flag = FLAGS.find((known) => known === name);
    const tier = TIERS.find((known) => `tier ${known}` === name);
    if (flag !== undefined) flags.push(flag);
    else if (tier === undefined) throw new Error(`${file}: unknown declaration @${name}`);
    else if (index === 0) fileTier = tier;
    else {
      const title = TEST_CALL.exec(source.slice(index + line.length))?.[2];
      if (title === undefined)
        throw new Error(`${file}: @${name} must be on line 1 or above a test with a literal title`);
      tests.push({ title: title.replaceAll(/\\(.)/g, '$1'), tier });
    }
  }
  return { tier: fileTier, tests, flags };
}

/** The part of a file that a run of `tiers` needs, or `undefined` if the file has no test in them. */
export function partOf(file: Declarations, tiers: readonly Tier[]): Part | undefined {
  if (![file, ...file.tests].some(({ tier }) => tiers.includes(tier))) return undefined;
  const runs = (tier: Tier): boolean => tiers.includes(tier) || (tier === 'quick' && file.flags.includes('ordered'));
  return {
    mode: runs(file.tier) ? 'except' : 'only',
    titles: file.tests.filter(({ tier }) => runs(tier) !== runs(file.tier)).map(({ title }) => title),
  };
}

/** The source of a regular expression for a title. A placeholder of a template literal matches any text. */
export function titlePattern(title: string): string {
  return title
    .split(/\$\{[^}]*\}/)
    .map((text) => text.replaceAll(/[\\^$.*+?()[\]{}|/]/g, '\\$&'))
    .join('.*');
}
