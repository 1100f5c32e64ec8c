/**
 * Local edits of JSON source text. Text outside the edit is unchanged, and new text copies the formatting of its
 * neighbours.
 */
import type { SourceArray, SourceMember, SourceObject } from './json-source.ts';
import type { Span } from '../span.ts';

export type Container = SourceObject | SourceArray;

const INDENT = '  ';

export function replace(text: string, { from, to }: Span, written: string): string {
  return text.slice(0, from) + written + text.slice(to);
}

/** Inserts the JSON text `written` as the part at `index`. */
export function insertPart(text: string, container: Container, index: number, written: string): string {
  const { parts } = container;
  const at = parts[index];
  const before = parts[index - 1];
  if (before !== undefined)
    return replace(text, { from: before.to, to: before.to }, `,${gapIn(text, container)}${written}`);
  if (at !== undefined) return replace(text, { from: at.from, to: at.from }, `${written},${gapIn(text, container)}`);
  return replace(text, container, fill(text, container, written));
}

/** Inserts several parts at `index`, which must follow an existing part. */
export function insertParts(text: string, container: Container, index: number, written: readonly string[]): string {
  const before = container.parts[index - 1];
  const gap = gapIn(text, container);
  return before === undefined
    ? text
    : replace(text, { from: before.to, to: before.to }, written.map((part) => `,${gap}${part}`).join(''));
}

export function insertMember(text: string, object: SourceObject, index: number, name: string, written: string): string {
  return insertPart(text, object, index, `${JSON.stringify(name)}${colonIn(text, object)}${written}`);
}

export function removePart(text: string, container: Container, index: number): string {
  const { parts } = container;
  const part = parts[index];
  const before = parts[index - 1];
  const after = parts[index + 1];
  if (part === undefined) return text;
  if (before !== undefined) return replace(text, { from: before.to, to: part.to }, '');
  if (after !== undefined) return replace(text, { from: part.from, to: after.from }, '');
  return replace(text, { from: container.from + 1, to: container.to - 1 }, '');
}

export function renameMember(text: string, { from, nameTo }: SourceMember, name: string): string {
  return replace(text, { from, to: nameTo }, JSON.stringify(name));
}

/** The whitespace after a comma in this container. */
function gapIn(text: string, { from, parts }: Container): string {
  const [first, second] = parts;
  if (first === undefined) return '';
  if (second !== undefined) return text.slice(first.to, second.from).replace(/^[^,]*,/, '');
  const lead = text.slice(from + 1, first.from);
  return lead.includes('\n') ? lead : /[,:] /.test(text) ? ' ' : '';
}

/** The colon with its surrounding whitespace, copied from the last member. */
export function colonIn(text: string, { parts }: SourceObject): string {
  const last = parts.at(-1);
  if (last !== undefined) return text.slice(last.nameTo, last.value.from);
  return text.includes('\n') || !/":\S/.test(text) ? ': ' : ':';
}

/**
 * Formats an empty container with its first part. It uses several lines if the text does, or if the container is the
 * whole text.
 */
function fill(text: string, { from, to, kind }: Container, written: string): string {
  const [open, close] = kind === 'object' ? ['{', '}'] : ['[', ']'];
  const alone = text.trim().length === text.slice(from, to).trim().length;
  if (!alone && !text.includes('\n')) return open + written + close;
  const outer = newlineOf(text) + indentAt(text, from);
  return open + outer + indentOf(text) + written + outer + close;
}

export function newlineOf(text: string): string {
  return text.includes('\r\n') ? '\r\n' : '\n';
}

/** The indentation of the line that contains the offset. */
export function indentAt(text: string, at: number): string {
  const line = text.lastIndexOf('\n', at - 1) + 1;
  return /^[ \t]*/.exec(text.slice(line, at))?.[0] ?? '';
}

/** The indentation unit, taken from the first indented line. */
export function indentOf(text: string): string {
  return /\n([ \t]+)\S/.exec(text)?.[1] ?? INDENT;
}
