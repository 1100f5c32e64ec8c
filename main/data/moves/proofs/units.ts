/** Splits a value into the *units* that a merge takes whole: lines, also of a field, fields, list items and files. */
import { isUtf8 } from 'node:buffer';
import { hashOfValue } from '../../../base/formats/values.ts';
import { type Content, hashOfParts } from '../../../base/formats/versions.ts';
import { splitCell } from '../../../shared/fields/column-types.ts';
import { withoutTargets } from '../../../shared/links/rewrites.ts';
import { canonical, isArray, isObject, type Json, member, parseLossless } from '../../../shared/merge/json-value.ts';
import { MEANINGFUL, withoutMark } from '../../../shared/merge/merge-law.ts';
import { isBlankLine, isTicked, normalizeLineContent, outlineOf, withoutLevel } from '../../../shared/merge/outline.ts';
import type { MergeKind } from '../../../shared/merge/versions.ts';

/** How often a value has each unit. */
export type Units = ReadonlyMap<string, number>;

const FILLER = '\0';

/** Whether the unit is a line without content, such as `---`. A merge may move or keep those, but must not lose them. */
export function isFiller(unit: string): boolean {
  return unit.startsWith(FILLER);
}

/** The units in their order. Returns `undefined` for a value that is not of this kind. */
export function listUnits(content: Content, kind: MergeKind): readonly string[] | undefined {
  const type = `type ${content.contentType}`;
  if (kind === 'binary') return [type, hashOfValue(content)];
  const text = Buffer.from(content.value ?? []).toString();
  if (kind === 'text') return [type, ...linesOf(text, '')];
  const json = parseLossless(text);
  return json === undefined ? undefined : [type, ...fieldsOf(json, '')];
}

export function countUnits(units: readonly string[]): Units {
  const counts = new Map<string, number>();
  for (const unit of units) counts.set(unit, (counts.get(unit) ?? 0) + 1);
  return counts;
}

export function differOnlyInLinks(a: Content, b: Content): boolean {
  return a.contentType === b.contentType && textWithoutTargets(a) === textWithoutTargets(b);
}

function textWithoutTargets({ value = new Uint8Array(), contentType }: Content): string {
  return withoutTargets(Buffer.from(value).toString(isUtf8(value) ? 'utf8' : 'latin1'), contentType);
}

/**
 * As in a merge, a line is identified by its text and its ancestors in the outline. A tick is a unit of its own, because
 * one person may tick an item that another adds too.
 */
function linesOf(text: string, path: string): readonly string[] {
  const lines = withoutMark(text.split(/\r\n?|\n/));
  const outline = outlineOf(lines);
  const places = new Map([[-1, path]]);
  const placeUnder = (parent: number): string => {
    return places.getOrInsertComputed(parent, () =>
      hashOfParts(places.get(outline[parent]?.parent ?? -1), normalizeLineContent(withoutLevel(lines[parent] ?? ''))),
    );
  };
  return lines.flatMap((line, at) => {
    const [place, content] = [placeUnder(outline[at]?.parent ?? -1), normalizeLineContent(line)];
    if (!MEANINGFUL.test(content)) return isBlankLine(line) ? [] : FILLER + path + content.trim();
    // The files of a cell share a line, and merge one by one.
    const links = path === '' ? undefined : splitCell({ kind: 'file' }, line);
    if (links !== undefined) return links.map((link) => `${place}\n${link}`);
    const unit = `${place}\n${content}`;
    return isTicked(line) ? [unit, `${unit}\nticked`] : unit;
  });
}

/** A list adds nothing to the path, because a cell of several values may also hold a single one. */
function fieldsOf(value: Json, path: string): readonly string[] {
  if (typeof value === 'string') return linesOf(value, path);
  if (isArray(value))
    return value.flatMap((item) => {
      const id = isObject(item) ? member(item, 'id') : undefined;
      if (id !== undefined) return fieldsOf(item, `${path}#${canonical(id)}`);
      return typeof item === 'string' ? linesOf(item, path) : `${path} ${canonical(item)}`;
    });
  if (isObject(value)) return Object.entries(value).flatMap(([name, one]) => fieldsOf(one, path + canonical(name)));
  return value === null ? [] : [`${path} ${canonical(value)}`];
}
