/**
 * Numbers in a merged text, spelt as people wrote them: `12.50` is the same number as `12.5`, so no
 * rule of merging sees who changed that. What somebody typed in the merge goes first, then a
 * spelling that a sibling gave to a number that it left as it was.
 */
import { rowsById } from './array-rows.ts';
import { parseSource, type SourceNode } from './json-source.ts';
import { valueIn } from './json-value.ts';

interface Place {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

type Numbers = ReadonlyMap<string, Place>;

export interface Spellings {
  readonly siblings: readonly string[];
  /** The common version. */
  readonly base?: string | undefined;
  /** The merged value with what was typed, as it was typed. */
  readonly typed?: string | undefined;
}

export function withNumbersOf(merged: string, { siblings, base, typed }: Spellings): string {
  const [before, asked, ...others] = [base ?? '', typed ?? '', ...siblings].map(numbersIn);
  let [text, done] = ['', 0];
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

/** By their paths, in the order of the text. Rows are known by their ids, other items by their place. */
function numbersIn(text: string): Numbers {
  const parsed = parseSource(text);
  return new Map('root' in parsed ? placesIn(parsed.root, text, '') : []);
}

function placesIn(node: SourceNode, text: string, path: string): readonly (readonly [string, Place])[] {
  const { from, to } = node;
  if (node.kind === 'number') return [[path, { from, to, text: text.slice(from, to) }]];
  if (node.kind === 'object')
    return node.parts.flatMap(({ name, value }) => placesIn(value, text, `${path}.${JSON.stringify(name)}`));
  if (node.kind !== 'array') return [];
  const ids = [...(rowsById(valueIn(node, text) ?? null)?.keys() ?? node.parts.keys())];
  return node.parts.flatMap((item, index) => placesIn(item, text, `${path}[${ids[index]}]`));
}
