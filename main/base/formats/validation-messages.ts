/** Turns Valibot issues into messages that say what a parameter should be. */
import type * as v from 'valibot';
import { isRecord } from '../../shared/objects.ts';

/** The prefix of Valibot's default messages. Custom messages are kept as they are. */
const OWN = 'Invalid ';
const UNKNOWN_FIELD = 'unknown field. Remove it';

type Issue = Pick<v.BaseIssue<unknown>, 'type' | 'message' | 'expected'> & { readonly requirement?: unknown };

export function describeIssue(issue: Issue): string {
  const { type, message, expected, requirement } = issue;
  if (!message.startsWith(OWN)) return message;
  const bound = typeof requirement === 'number' ? requirement.toLocaleString('en') : '';
  switch (type) {
    case 'max_value':
      return `at most ${bound}`;
    case 'min_value':
      return `at least ${bound}`;
    case 'max_length':
      return `too long: at most ${bound}`;
    case 'min_length':
      return 'empty';
    case 'integer':
      return 'a whole number';
    case 'number':
      return 'a number';
    case 'string':
      return 'a text';
    case 'boolean':
      return 'true or false';
    case 'array':
      return 'a list';
    case 'picklist':
    case 'literal':
      return `one of ${choices(expected)}`;
    case 'strict_object':
      return expected === 'never' ? UNKNOWN_FIELD : 'an object';
    default:
      return message;
  }
}

/** `("siblings" | "lww")` → `siblings, lww` */
function choices(expected: string | null): string {
  return (expected ?? '').replaceAll(/[()"]/g, '').replaceAll(' | ', ', ');
}

/** Names the first field of an object that a strict schema lacks, and lists the schema's fields. */
export function describeUnknownField(schema: v.GenericSchema, params: unknown): string | undefined {
  if (schema.type !== 'strict_object' || !isRecord(params)) return undefined;
  const known = fieldNamesOf(schema);
  const unknown = Object.keys(params).find((name) => !known.includes(name));
  if (unknown === undefined) return undefined;
  return `${unknown}: ${UNKNOWN_FIELD}${known.length === 0 ? '' : `; the fields are ${known.join(', ')}`}`;
}

/** Empty unless the schema is that of an object. */
export function fieldNamesOf(schema: v.GenericSchema): readonly string[] {
  return 'entries' in schema && isRecord(schema.entries) ? Object.keys(schema.entries) : [];
}
