/**
 * Checks two rules that a text's format adds to those of merge-law.ts:
 *
 * 1. No section defines a name more often than in every version (see definitions.ts).
 * 2. A text or a code block that is JSON in every version is JSON in the result.
 */
import type { Excerpt, Link } from './causes.ts';
import { joinedOf, type Decision } from './decision.ts';
import { definitionsIn, type Definition, type Syntax } from './definitions.ts';
import { withoutMark } from './merge-law.ts';
import { blocksOf, isBlankLine } from './outline.ts';
import { splitLinesWithEndings } from './text-diff.ts';

type Lines = readonly string[];

/** The text after each possible answer to one question about `asked`, with all other changes merged. */
type Answers = (asked: ReadonlySet<Decision>) => readonly Lines[];

/** Each attempt to narrow a question parses the whole text. */
const ATTEMPTS_MAX = 64;
/** A `[section]`, an entry of a list, or a value that continues on the next line. */
const OPENS_BLOCK = /^\[[^\]]*\](?!:)|^- |[[{(:\\]$|"""|'{3}/;

export class FormatLaw {
  readonly #base: Lines;
  readonly #versions: readonly Lines[];
  readonly #syntax: Syntax;
  /** Whether every version is JSON. */
  readonly isJson: boolean;

  constructor(base: Lines, versions: readonly Lines[], syntax: Syntax) {
    this.#base = base;
    this.#versions = versions;
    this.isJson = versions.every(isJson);
    this.#syntax = this.isJson ? 'mappings' : syntax;
  }

  accepts(result: Lines): boolean {
    return this.#keepsJson(result) && this.#doubledIn(result).length === 0;
  }

  /** The decisions that break a rule together. */
  violations(result: readonly Excerpt[], answers: Answers): readonly Link[] {
    const owned = result.flatMap(({ text, decision }) =>
      splitLinesWithEndings(text).map((line) => ({ line, decision })),
    );
    const lines = owned.map(({ line }) => line);
    const all = result.flatMap(({ decision }) => decision ?? []);
    const names = this.#doubledIn(lines).map((same): Link => {
      const owners = same.flatMap(({ at }) => owned[at]?.decision ?? []);
      return { kind: 'name', line: same[0]?.name ?? '', decisions: owners };
    });
    return this.#keepsJson(lines)
      ? names
      : [{ kind: 'json', line: '', decisions: this.#breakingJson(all, answers) }, ...names];
  }

  /**
   * The lines of a passage that define none of the result's doubled names. Empty unless each line of the passage is a
   * whole definition, because a body, a comment or a use of the name cannot be kept without that name.
   */
  independentLines(result: Lines, passage: Lines): Lines {
    const textAt = ({ at }: Definition): string | undefined => result[at]?.trimEnd();
    const defining = new Set(definitionsIn(withoutMark(result), this.#syntax).map(textAt));
    const doubled = this.#doubledIn(result).flat();
    const rivals = new Set(doubled.map(textAt));
    const lines = passage.filter((line) => !isBlankLine(line));
    const isWhole = (line: string): boolean =>
      defining.has(line.trimEnd()) && !OPENS_BLOCK.test(line.trim()) && line.search(/\S/) === lines[0]?.search(/\S/);
    const others = lines.filter((line) => !rivals.has(line.trimEnd()));
    const usesName = (line: string): boolean => doubled.some(({ name }) => line.includes(name, line.search(/[=:(<]/)));
    return lines.every(isWhole) && !others.some(usesName) ? others : [];
  }

  #doubledIn(result: Lines): readonly (readonly Definition[])[] {
    const repeated = this.#repeatedIn(result);
    if (repeated.length === 0) return [];
    const idOf = ([first]: readonly Definition[]): string => `${first?.section.title}\n${first?.name}`;
    const written = Map.groupBy(
      this.#versions.flatMap((lines) => this.#repeatedIn(lines)),
      idOf,
    );
    return repeated.filter((same) => (written.get(idOf(same)) ?? []).every(({ length }) => length < same.length));
  }

  #repeatedIn(lines: Lines): readonly (readonly Definition[])[] {
    const definitions = definitionsIn(withoutMark(lines), this.#syntax);
    const groups = Map.groupBy(definitions, ({ section, name }) => `${section.start} ${name}`);
    return [...groups.values()].filter(({ length }) => length > 1);
  }

  /** Blocks have no identity, so the invalid ones that the merge has made are counted against those it has replaced. */
  #keepsJson(result: Lines): boolean {
    if (this.isJson) return isJson(result);
    const invalid = invalidBlocksIn(result);
    if (invalid.size === 0) return true;
    const base = invalidBlocksIn(this.#base);
    const versions = this.#versions.map(invalidBlocksIn);
    const made = [...invalid].filter((block) => ![base, ...versions].some((blocks) => blocks.has(block)));
    return versions.some(
      (blocks) => [...blocks].filter((block) => !base.has(block) && !invalid.has(block)).length >= made.length,
    );
  }

  /** Starts with all decisions, and drops by bisection those whose merge leaves every answer valid. */
  #breakingJson(all: readonly Decision[], answers: Answers): readonly Decision[] {
    let asked = all;
    const batches = [all.filter(({ verdict }) => joinedOf(verdict) !== undefined)];
    for (const [attempt, batch] of batches.entries()) {
      if (attempt === ATTEMPTS_MAX) break;
      const rest = new Set(asked);
      for (const decision of batch) rest.delete(decision);
      const half = batch.length >> 1;
      if (answers(rest).every((lines) => this.#keepsJson(lines))) asked = [...rest];
      else if (half > 0) batches.push(batch.slice(0, half), batch.slice(half));
    }
    return asked;
  }
}

/** The code blocks that begin like JSON, but do not parse. */
function invalidBlocksIn(lines: Lines): ReadonlySet<string> {
  return new Set(
    blocksOf(lines)
      .filter(({ is }) => is === 'code')
      .map(({ start, end }) => lines.slice(start + 1, end - 1))
      .map((code) => code.map((line) => line.trimEnd()).join('\n'))
      .filter((code) => /^\s*[[{]/.test(code) && !isJson([code])),
  );
}

/** The entry of a JSON array that a line holds; `undefined` for any other line. */
export function arrayEntryIn(line: string): string | undefined {
  const entry = line.trim().replace(/,$/, '');
  return isJson([entry]) ? entry : undefined;
}

function isJson(lines: Lines): boolean {
  try {
    JSON.parse(withoutMark(lines).join('\n'));
    return true;
  } catch {
    return false;
  }
}
