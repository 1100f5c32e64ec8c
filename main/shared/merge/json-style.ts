/**
 * Serializes a merged JSON value in the style of its siblings. A part that occurs in a sibling keeps its source text,
 * including number notation, whitespace and member order. New parts copy the formatting of their neighbours.
 */
import { rowsById } from './array-rows.ts';
import { parseSource, type SourceArray, type SourceNode, type SourceObject } from './json-source.ts';
import { canonical, isArray, isObject, member, jsonValueOfNode, type Json, type JsonObject } from './json-value.ts';

/** A node with its source text. */
interface Written {
  readonly text: string;
  readonly node: SourceNode;
}

/** @param texts The siblings' source texts. The first supplies the whitespace around the value. */
export function serializeLike(value: Json, texts: readonly string[]): string {
  const roots = texts.flatMap((text) => {
    const parsed = parseSource(text);
    return 'root' in parsed ? [{ text, node: parsed.root }] : [];
  });
  const [first] = roots;
  if (first === undefined) return JSON.stringify(value);
  return first.text.slice(0, first.node.from) + spellOne(value, roots) + first.text.slice(first.node.to);
}

function spellOne(value: Json, known: readonly Written[]): string {
  const wanted = canonical(value);
  const same = known.find(({ text, node }) => {
    const is = jsonValueOfNode(node, text);
    return is !== undefined && canonical(is) === wanted;
  });
  if (same !== undefined) return same.text.slice(same.node.from, same.node.to);
  if (isObject(value)) return spellObject(value, known);
  return isArray(value) ? spellArray(value, known) : JSON.stringify(value);
}

function spellObject(value: JsonObject, known: readonly Written[]): string {
  const objects = known.flatMap(({ text, node }) => (node.kind === 'object' ? [{ text, node }] : []));
  const [frame] = objects;
  if (frame === undefined) return JSON.stringify(value);
  const members = objects.map(({ text, node }) => new Map(node.parts.map((part) => [part.name, { text, part }])));
  const names = new Set([
    ...frame.node.parts.map(({ name }) => name).filter((name) => Object.hasOwn(value, name)),
    ...Object.keys(value),
  ]);
  return framed(
    frame,
    [...names].map((name) => {
      const there = members.map((parts) => parts.get(name)).filter((one) => one !== undefined);
      const [like] = there;
      const head =
        like === undefined
          ? JSON.stringify(name) + colonIn(frame)
          : like.text.slice(like.part.from, like.part.value.from);
      return (
        head +
        spellOne(
          member(value, name) ?? null,
          there.map(({ text, part }) => ({ text, node: part.value })),
        )
      );
    }),
  );
}

/** Rows are matched by id and other items by value. A new item that is not a row is matched by index. */
function spellArray(value: readonly Json[], known: readonly Written[]): string {
  const arrays = known.flatMap(({ text, node }) => (node.kind === 'array' ? [{ text, node }] : []));
  const [frame] = arrays;
  if (frame === undefined) return JSON.stringify(value);
  const lists = arrays.map(({ text, node }) => {
    const parts = node.parts.map((part) => ({ text, node: part }));
    const names = namesIn(jsonValueOfNode(node, text) ?? null);
    return { parts, named: new Map(parts.map((part, index) => [names[index], part])) };
  });
  const names = namesIn(value);
  const isOfRows = rowsById(value) !== undefined;
  return framed(
    frame,
    value.map((item, index) => {
      const there = lists.flatMap(({ named }) => named.get(names[index]) ?? []);
      return spellOne(item, there.length > 0 || isOfRows ? there : lists.flatMap(({ parts }) => parts[index] ?? []));
    }),
  );
}

function namesIn(value: Json): readonly string[] {
  return [...(rowsById(value)?.keys() ?? (isArray(value) ? value.map(canonical) : []))];
}

/** Joins `pieces` using the brackets, commas and whitespace of an existing container. */
function framed(
  { text, node }: { readonly text: string; readonly node: SourceObject | SourceArray },
  pieces: readonly string[],
): string {
  const { parts, from, to } = node;
  const first = parts[0];
  const last = parts.at(-1);
  const open = text.slice(from, first?.from ?? from + 1);
  const close = text.slice(last?.to ?? to - 1, to);
  if (pieces.length === 0) return open.slice(0, 1) + close.slice(-1);
  const gaps = parts.slice(1).map((part, index) => text.slice(parts[index]?.to, part.from));
  const usual = gaps.at(-1) ?? `,${open.slice(1)}`;
  return (
    open + pieces.map((piece, index) => (index === 0 ? piece : (gaps[index - 1] ?? usual) + piece)).join('') + close
  );
}

function colonIn({ text, node }: { readonly text: string; readonly node: SourceObject }): string {
  const last = node.parts.at(-1);
  return last === undefined ? ':' : text.slice(last.nameTo, last.value.from);
}
