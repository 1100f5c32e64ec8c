/**
 * Reads the tiers and needs that a test file declares in comments. Node ignores comments, so `node --test FILE` runs
 * every test. CONTRIBUTING.md describes the syntax.
 */
import { type Need, NEEDS } from '../provide/need.ts';

export const TIERS = ['quick', 'ci', 'full'] as const;
export type Tier = (typeof TIERS)[number];

const FLAGS = ['serial'] as const;

interface Tiered {
  readonly tier: Tier;
  /** A `ci` variant of a quick test, which also passes on every system. */
  readonly isPortable?: boolean | undefined;
}

/** The file's tier is that of the tests that declare none. */
export interface Declarations extends Tiered {
  /** The needs of all tests in the file. */
  readonly needs: readonly Need[];
  /** The tests that have declarations of their own. */
  readonly tests: readonly (Tiered & { readonly title: string; readonly needs: readonly Need[] })[];
  readonly flags: readonly (typeof FLAGS)[number][];
}

/** A part of a file: either only the tests with these titles, or all tests except those. */
export interface Part {
  readonly mode: 'only' | 'except';
  readonly titles: readonly string[];
}

export const WHOLE: Part = { mode: 'except', titles: [] };

const QUICK: Tiered = { tier: 'quick' };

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
    else if (block.tiered !== undefined || block.needs.length > 0) {
      const title = TEST_CALL.exec(source.slice(index + text.length))?.[2];
      if (title === undefined)
        throw new Error(`${file}: "${text.trim()}" must start the file, or stand above a test with a literal title`);
      const tiered = block.tiered ?? header?.tiered ?? QUICK;
      tests.push({ title: title.replaceAll(/\\(.)/g, '$1'), ...tiered, needs: block.needs });
    }
  }
  return { ...(header?.tiered ?? QUICK), needs: header?.needs ?? [], tests, flags };
}

interface Block {
  tiered: Tiered | undefined;
  readonly needs: Need[];
  readonly flags: (typeof FLAGS)[number][];
}

function parseBlock(file: string, text: string): Block {
  const block: Block = { tiered: undefined, needs: [], flags: [] };
  for (const [, declaration = ''] of text.matchAll(DECLARATION)) {
    const known = <T extends string>(names: readonly T[], name: string): T => {
      const found = names.find((one) => one === name);
      if (found === undefined) throw new Error(`${file}: unknown declaration @${declaration}`);
      return found;
    };
    const [keyword, ...names] = declaration.split(/,? /);
    if (declaration === 'tier ci, portable') block.tiered = { tier: 'ci', isPortable: true };
    else if (keyword === 'tier') block.tiered = { tier: known(TIERS, names.join()) };
    else if (keyword === 'needs') block.needs.push(...names.map((name) => known(NEEDS, name)));
    else block.flags.push(known(FLAGS, declaration));
  }
  return block;
}

/** The part of a file that a run of `tiers` needs, or `undefined` if the file has no test in them. */
export function partOf(file: Declarations, tiers: readonly Tier[]): Part | undefined {
  if (![file, ...file.tests].some(({ tier }) => tiers.includes(tier))) return undefined;
  const runs = (tier: Tier): boolean => tiers.includes(tier);
  return {
    mode: runs(file.tier) ? 'except' : 'only',
    titles: file.tests.filter(({ tier }) => runs(tier) !== runs(file.tier)).map(({ title }) => title),
  };
}

export function withPortableAsQuick(file: Declarations): Declarations {
  const promote = <T extends Tiered>(one: T): T => (one.isPortable ? { ...one, ...QUICK } : one);
  return { ...promote(file), tests: file.tests.map(promote) };
}

/** The source of a regular expression for a title. A placeholder of a template literal matches any text. */
export function titlePattern(title: string): string {
  return title
    .split(/\$\{[^}]*\}/)
    .map((text) => text.replaceAll(/[\\^$.*+?()[\]{}|/]/g, '\\$&'))
    .join('.*');
}
