/**
 * The notation of numbers in JSON. `12.50` equals `12.5`, so a comparison of values does not see such a change. The merge
 * restores it in the result, or asks if another version has changed the number.
 */
import { rowsById } from './array-rows.ts';
import { parseSource, type SourceNode } from './json-source.ts';
import { canonical, isArray, isObject, jsonValueOfNode, member, parseLossless, type Json } from './json-value.ts';
import { hunks } from './text-diff.ts';

interface Place {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

type Numbers = ReadonlyMap<string, Place>;

export interface NotationSources {
  readonly siblings: readonly string[];
  readonly base?: string | undefined;
  /** The merged JSON with edited values exactly as they were typed. */
  readonly typed?: string | undefined;
}

/** A notation typed during the merge has priority, followed by one that a sibling gave to an unchanged number. */
export function withNumbersOf(merged: string, { siblings, base, typed }: NotationSources): string {
  const numbersIn = numberFinderOf(base ?? '');
  const [before, asked, ...others] = [base ?? '', typed ?? '', ...siblings].map(numbersIn);
  let text = '';
  let done = 0;
  for (const [path, { from, to, text: now }] of numbersIn(merged)) {
    const isSame = (other: string | undefined): other is string => other !== undefined && Number(other) === Number(now);
    const was = before?.get(path)?.text;
    const spelt = isSame(was)
      ? others.map((numbers) => numbers.get(path)?.text).find((other) => isSame(other) && other !== was)
      : undefined;
    const wanted = asked?.get(path)?.text;
    text += merged.slice(done, from) + (isSame(wanted) ? wanted : (spelt ?? now));
    done = to;
  }
  return text + merged.slice(done);
}

/** Returns the source text of the value at a path of member names and `#id`s of rows. */
export type SourceFinder = (names: readonly string[]) => string | undefined;

export function sourceFinderOf(text: string): SourceFinder {
  const sources = new Map<string, string>();
  const collect = (node: SourceNode, names: readonly string[]): void => {
    sources.set(JSON.stringify(names), text.slice(node.from, node.to));
    if (node.kind === 'object') for (const { name, value } of node.parts) collect(value, [...names, name]);
    if (node.kind !== 'array') return;
    const ids = [...(rowsById(jsonValueOfNode(node, text) ?? null)?.keys() ?? [])];
    for (const [at, row] of node.parts.slice(0, ids.length).entries()) collect(row, [...names, `#${ids[at]}`]);
  };
  return (names) => {
    const parsed = sources.size === 0 ? parseSource(text) : undefined;
    if (parsed !== undefined && 'root' in parsed) collect(parsed.root, []);
    return sources.get(JSON.stringify(names));
  };
}

/** Whether one JSON text respells a number of the base that another changes or lacks, as with `1.1`, `1.10` and `1.2`. */
export function hasContestedNotation(base: string, texts: readonly string[]): boolean {
  const numbersIn = numberFinderOf(base);
  const versions = texts.map(numbersIn);
  return [...numbersIn(base)].some(([path, { text: was }]) => {
    const written = versions.map((numbers) => numbers.get(path)?.text).filter((text) => text !== was);
    const isSame = (text: string | undefined): boolean => Number(text) === Number(was);
    return written.some(isSame) && !written.every(isSame);
  });
}

/** Lists the numbers of a JSON text by path, in document order. A number has the path of its counterpart in `base`. */
function numberFinderOf(base: string): (text: string) => Numbers {
  const before = parseLossless(base) ?? null;
  return (text) => {
    const parsed = parseSource(text);
    return new Map('root' in parsed ? placesIn(parsed.root, text, '', before) : []);
  };
}

function placesIn(node: SourceNode, text: string, path: string, base: Json): readonly (readonly [string, Place])[] {
  const { from, to } = node;
  if (node.kind === 'number') return [[path, { from, to, text: text.slice(from, to) }]];
  if (node.kind === 'object')
    return node.parts.flatMap(({ name, value }) =>
      placesIn(value, text, `${path}.${JSON.stringify(name)}`, (isObject(base) ? member(base, name) : null) ?? null),
    );
  if (node.kind !== 'array') return [];
  const value = jsonValueOfNode(node, text) ?? null;
  const pairs = counterpartsOf(isArray(value) ? value : [], isArray(base) ? base : []);
  return node.parts.flatMap((item, index) => {
    const [name, before = null] = pairs[index] ?? [index];
    return placesIn(item, text, `${path}[${name}]`, before);
  });
}

/**
 * Names each entry, and finds it in the base. Rows are paired by id, and arrays without texts or objects by index. Other
 * entries are paired by a diff, in which a changed entry has a counterpart only if its hunk keeps its length.
 */
function counterpartsOf(
  entries: readonly Json[],
  base: readonly Json[],
): readonly (readonly [name: string | number, before?: Json | undefined])[] {
  const [rows, oldRows] = [rowsById(entries), rowsById(base)];
  if (rows !== undefined) return [...rows.keys()].map((id) => [id, oldRows?.get(id)]);
  if (!base.some((entry) => typeof entry === 'string' || isObject(entry)))
    return entries.map((_, at) => [at, base[at]]);
  const edits = hunks(base.map(canonical), entries.map(canonical));
  let [next, shift] = [0, 0];
  return entries.map((_, index) => {
    let edit = edits[next];
    for (; edit !== undefined && edit.to + edit.added <= index; edit = edits[(next += 1)])
      shift += edit.removed - edit.added;
    const isNew = edit !== undefined && edit.to <= index && edit.added !== edit.removed;
    return isNew ? [`+${index}`] : [index + shift, base[index + shift]];
  });
}
