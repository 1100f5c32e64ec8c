/** Converts texts, offsets and edits between a record's JSON and its body, which is a string inside that JSON. */
import { withField } from '../../../main/shared/fields/record.ts';
import type { Splice } from '../../../main/shared/merge/changes.ts';
import { memberNamed, parseSource } from '../../../main/shared/merge/json-source.ts';
import type { Span } from '../../../main/shared/span.ts';
import type { Piece } from './rebase.ts';
import { applySplices, typedSplices } from './unsaved.ts';

/** The span lies between the quotes. It is before the start of the JSON if the record has no string yet. */
export interface RecordBody extends Span {
  readonly source: string;
  readonly text: string;
}

/** A missing field and `null` are an empty body. Returns `undefined` for any other value that is no string. */
export function bodyIn(source: string, field: string): RecordBody | undefined {
  const parsed = parseSource(source);
  if (!('root' in parsed) || parsed.root.kind !== 'object') return undefined;
  const node = memberNamed(parsed.root, field)?.value;
  if (node?.kind === 'string') return { source, text: node.text, from: node.from + 1, to: node.to - 1 };
  const isEmpty = node?.kind === 'null' || !parsed.root.parts.some(({ name }) => name === field);
  return isEmpty ? { source, text: '', from: -1, to: -1 } : undefined;
}

export function withBody(source: string, field: string, text: string): string {
  return withField(source, field, JSON.stringify(text));
}

/** Maps an offset in the JSON to the body. An offset outside the body maps to its nearer end. */
export function bodyOffset({ source, from, to }: RecordBody, offset: number): number {
  const end = Math.min(offset, to);
  let count = 0;
  for (let at = afterCharacter(source, from); at <= end; at = afterCharacter(source, at)) count += 1;
  return count;
}

/** Maps an offset in the body to the JSON; `null` if the record has no string yet. */
export function sourceOffset({ source, from, to }: RecordBody, offset: number): number | null {
  let at = from;
  for (let count = 0; count < offset && at < to; count += 1) at = afterCharacter(source, at);
  return from < 0 ? null : at;
}

/**
 * Converts sorted edits of the JSON to edits of the body, and omits edits and cursors in other fields.
 * @returns `undefined` if they cannot be converted exactly.
 */
export function bodySplices(
  source: string,
  field: string,
  splices: readonly (Splice & Partial<Piece>)[],
): readonly Piece[] | undefined {
  const before = bodyIn(source, field);
  const after = bodyIn(applySplices(source, splices), field);
  if (before === undefined || after === undefined) return undefined;
  let shift = 0;
  const pieces = splices.map(({ from, to, insert, cursor = null }): Piece => {
    const at = from + shift;
    shift += insert.length - (to - from);
    const start = bodyOffset(after, at);
    const hasCursor = cursor !== null && at + cursor >= after.from && at + cursor <= after.to;
    return {
      from: bodyOffset(before, from),
      to: bodyOffset(before, to),
      insert: after.text.slice(start, bodyOffset(after, at + insert.length)),
      cursor: hasCursor ? bodyOffset(after, at + cursor) - start : null,
    };
  });
  if (applySplices(before.text, pieces) !== after.text) return undefined;
  return pieces.filter(({ from, to, insert, cursor }) => from < to || insert !== '' || cursor !== null);
}

/**
 * The inverse of `bodySplices`: the edits from one record's JSON to another's, given those of the body. Other fields are
 * compared, and so is a body that is new or has other escapes.
 */
export function sourceSplices(
  before: string,
  after: string,
  field: string,
  splices: readonly Splice[],
): readonly Splice[] {
  const [old, next] = [bodyIn(before, field), bodyIn(after, field)];
  if (old === undefined || next === undefined || old.from < 0 || next.from < 0) return typedSplices(before, after);
  const at = (offset: number): number => sourceOffset(old, offset) ?? 0;
  const behind = typedSplices(before.slice(old.to), after.slice(next.to));
  const all = [
    ...typedSplices(before.slice(0, old.from), after.slice(0, next.from)),
    ...splices.map(({ from, to, insert }) => ({
      from: at(from),
      to: at(to),
      insert: JSON.stringify(insert).slice(1, -1),
    })),
    ...behind.map(({ from, to, insert }) => ({ from: old.to + from, to: old.to + to, insert })),
  ];
  return applySplices(before, all) === after ? all : typedSplices(before, after);
}

function afterCharacter(source: string, at: number): number {
  if (source[at] !== '\\') return at + 1;
  return at + (source[at + 1] === 'u' ? 6 : 2);
}
