/**
 * Reads the tiers and needs that a test file declares in comments. Node ignores comments, so `node --test FILE` runs
 * every test. CONTRIBUTING.md describes the syntax.
 */
import { type Need, NEEDS } from '../provide/need.ts';

export const TIERS = ['quick', 'ci', 'full'] as const;
export type Tier = (typeof TIERS)[number];

const FLAGS = ['ordered', 'serial', 'slow'] as const;

export interface Declarations {
  /** The tier of the tests that declare none. */
  readonly tier: Tier;
  /** The needs of all tests in the file. */
  readonly needs: readonly Need[];
  /** The tests that have declarations of their own. */
  readonly tests: readonly { readonly title: string; readonly tier: Tier; readonly needs: readonly Need[] }[];
  readonly flags: readonly (typeof FLAGS)[number][];
}

/** A part of a file: either only the tests with these titles, or all tests except those. */
export interface Part {
  readonly mode: 'only' | 'except';
  readonly titles: readonly string[];
}

export const WHOLE: Part = { mode: 'except', titles: [] };

/** A `ci` test that passes on every system, as quick tests do. */
const PORTABLE_CI = 'tier ci, portable';

/** Declarations on consecutive lines. */
const BLOCK = /(?:^ *\/\/ @(?!ts-).*\r?\n?)+/gm;
const DECLARATION = /^ *\/\/ @([^:\r\n]*)/gm;
const TEST_CALL = /^\s*(?:test|it|describe)\(\s*(['"`])((?:\\.|(?!\1).)+)\1,/;

/** @throws if a declaration is unknown or misplaced. */
export function parseDeclarations(file: string, source: string): Declarations {
  let header: Block | undefined;
  const tests = [];
  const flags: Block['flags'] = [];
  for (const { 0: text, index } of source.matchAll(BLOCK)) {
    const block = parseBlock(file, text);
    flags.push(...block.flags);
    if (index === 0) header = block;
    else if (block.tier !== undefined || block.needs.length > 0) {
      const title = TEST_CALL.exec(source.slice(index + text.length))?.[2];
      if (title === undefined)
        throw new Error(`${file}: "${text.trim()}" must start the file, or stand above a test with a literal title`);
      const tier = block.tier ?? header?.tier ?? 'quick';
      tests.push({ title: title.replaceAll(/\\(.)/g, '$1'), tier, needs: block.needs });
    }
  }
  return { tier: header?.tier ?? 'quick', needs: header?.needs ?? [], tests, flags };
}

interface Block {
  tier: Tier | undefined;
  readonly needs: Need[];
  readonly flags: (typeof FLAGS)[number][];
}

function parseBlock(file: string, text: string): Block {
  const block: Block = { tier: undefined, needs: [], flags: [] };
  for (const [, declaration = ''] of text.matchAll(DECLARATION)) {
    const known = <T extends string>(names: readonly T[], name: string): T => {
      const found = names.find((one) => one === name);
      if (found === undefined) throw new Error(`${file}: unknown declaration @${declaration}`);
      return found;
    };
    const [keyword, ...names] = declaration.split(/,? /);
    if (keyword === 'tier') block.tier = known(TIERS, declaration === PORTABLE_CI ? 'ci' : names.join());
    else if (keyword === 'needs') block.needs.push(...names.map((name) => known(NEEDS, name)));
    else block.flags.push(known(FLAGS, declaration));
  }
  return block;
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

/** The part of a file that must pass on every system. */
export function portablePartOf(file: string, source: string): Part | undefined {
  return partOf(parseDeclarations(file, source.replaceAll(`// @${PORTABLE_CI}`, '// @tier quick')), ['quick']);
}

/** The source of a regular expression for a title. A placeholder of a template literal matches any text. */
export function titlePattern(title: string): string {
  return title
    .split(/\$\{[^}]*\}/)
    .map((text) => text.replaceAll(/[\\^$.*+?()[\]{}|/]/g, '\\$&'))
    .join('.*');
}
