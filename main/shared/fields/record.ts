/**
 * Reads and edits a record: a JSON object whose members are its fields. Edits change only the affected part of the
 * source. Concurrent edits merge field by field (see `merge/json-merge.ts`).
 */
import { insertMember, removePart, renameMember, replace } from '../merge/json-edit.ts';
import {
  hasRepeatedNames,
  parseSource,
  type SourceMember,
  type SourceNode,
  type SourceObject,
} from '../merge/json-source.ts';
import { fitsField } from './text-field.ts';
import { kindNamed, fieldKindOfValue, type FieldKind } from './kinds.ts';

export type { FieldKind };

export interface RecordField {
  readonly name: string;
  /** The value's JSON, exactly as it appears in the source. */
  readonly written: string;
  readonly kind: FieldKind;
  /** The content of a string. It is `''` for other values, and for a string that is shown as JSON. */
  readonly text: string;
}

/** Returns `undefined` if `root` is not an object or has duplicate names. */
export function readRecord(source: string, root: SourceNode): readonly RecordField[] | undefined {
  if (root.kind !== 'object' || hasRepeatedNames(root)) return undefined;
  return root.parts.map(({ name, value }) => fieldOf(name, value, source.slice(value.from, value.to)));
}

/** @param written Valid JSON. */
export function setField(source: string, name: string, written: string): string {
  return editField(source, name, (member) => replace(source, member.value, written));
}

export function renameField(source: string, name: string, next: string): string {
  return editField(source, name, (member) => renameMember(source, member, next));
}

export function removeField(source: string, name: string): string {
  return editField(source, name, (member, object) => removePart(source, object, object.parts.indexOf(member)));
}

/** Appends a field, unless the record already has one of that name. */
export function addField(source: string, name: string, written: string): string {
  const object = objectIn(source);
  if (object === undefined || object.parts.some((part) => part.name === name)) return source;
  return insertMember(source, object, object.parts.length, name, written);
}

/** Sets or adds a field, or removes it if `written` is `undefined`. The rest of the source stays byte for byte. */
export function withField(source: string, name: string, written: string | undefined): string {
  if (written === undefined) return removeField(source, name);
  const added = addField(source, name, written);
  return added === source ? setField(source, name, written) : added;
}

/** The value as plain text: the content of a string, else its JSON. */
export function fieldPlainText({ kind, text, written }: RecordField): string {
  return kindNamed(kind).isString ? text : written;
}

/** Whether a click or the space bar flips the value between `true` and `false`. */
export function isToggle(field: RecordField | undefined): boolean {
  return field !== undefined && kindNamed(field.kind).control === 'switch';
}

/** Whether the control for `kind` can still show the field's value, so that it is not replaced while the user types. */
export function canShowAs(kind: FieldKind, field: RecordField): boolean {
  if (kind === 'json' || kind === field.kind) return true;
  if (kind === 'text') return kindNamed(field.kind).isString;
  return kindNamed(kind).isString && field.kind === 'text' && field.text === '';
}

/** A node as `fieldKindOfValue` expects it. An object or an array is represented by its node. */
export function valueOfNode(node: SourceNode): unknown {
  if (node.kind === 'string') return node.text;
  if (node.kind === 'number') return node.value;
  if (node.kind === 'boolean') return node.flag;
  return node.kind === 'null' ? null : node;
}

function fieldOf(name: string, node: SourceNode, written: string): RecordField {
  const text = node.kind === 'string' ? node.text : '';
  if (!fitsField(text)) return { name, written, text: '', kind: 'json' };
  return { name, written, text, kind: fieldKindOfValue(valueOfNode(node)).name };
}

function objectIn(source: string): SourceObject | undefined {
  const parsed = parseSource(source);
  return 'root' in parsed && parsed.root.kind === 'object' ? parsed.root : undefined;
}

function editField(source: string, name: string, edit: (member: SourceMember, object: SourceObject) => string): string {
  const object = objectIn(source);
  const member = object?.parts.find((part) => part.name === name);
  return object === undefined || member === undefined ? source : edit(member, object);
}
