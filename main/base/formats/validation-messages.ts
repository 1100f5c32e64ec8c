/** Turns Valibot issues into messages that say what a parameter should be. */
import type * as v from 'valibot';

/** The prefix of Valibot's default messages. Custom messages are kept as they are. */
const OWN = 'Invalid ';

type Issue = Pick<v.BaseIssue<unknown>, 'type' | 'message' | 'expected'> & { readonly requirement?: unknown };

/** @param schema The schema of all parameters, used to list the valid field names. */
export function describeIssue(issue: Issue, schema: v.GenericSchema): string {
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
      return expected === 'never' ? `there is no such field${known(schema)}` : 'an object';
    default:
      return message;
  }
}

/** `("siblings" | "lww")` → `siblings, lww` */
function choices(expected: string | null): string {
  return (expected ?? '').replaceAll(/[()"]/g, '').replaceAll(' | ', ', ');
}

function known(schema: v.GenericSchema): string {
  const names =
    'entries' in schema && typeof schema.entries === 'object' && schema.entries !== null
      ? Object.keys(schema.entries)
      : [];
  return names.length === 0 ? '' : `; there are ${names.join(', ')}`;
}
