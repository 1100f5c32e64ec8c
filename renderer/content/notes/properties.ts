/** Reads the lines of a note's front matter for display, with tags as tags and timestamps in the user's format. */
import { frontMatterFields, tagsOf, type FrontMatterField } from '../../../main/shared/links/front-matter-fields.ts';
import { dateFormat } from '../../ui/format/date-format.ts';
import { t } from './messages.ts';

export interface Property {
  /** Empty for a list item below its field. */
  readonly label: string;
  /** The offset of the value in the line. */
  readonly valueAt: number;
  readonly tags: readonly string[];
  /** The text to show for the value, or `undefined` to show the value as it is written. */
  readonly text: string | undefined;
}

/** The fields that imports write. Their names are translated. */
const FIELDS = ['tags', 'created', 'updated', 'source', 'author', 'reminder', 'color'] as const;
const TIMESTAMP = /^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)$/;

/** Returns one entry for each line. It is `undefined` unless a field or an item of a field's list begins there. */
export function propertiesOf(frontMatter: string): readonly (Property | undefined)[] {
  const fields = frontMatterFields(frontMatter);
  let next = 0;
  return frontMatter.split('\n').map((line) => {
    const from = next;
    const to = from + line.length;
    next = to + 1;
    const field = fields.findLast((one) => one.from <= to);
    return field && propertyIn(field, from, to);
  });
}

/** @param from,to The offsets of one line. */
function propertyIn(field: FrontMatterField, from: number, to: number): Property | undefined {
  const { name, isList } = field;
  const items = field.items.filter((item) => item.from >= from && item.to <= to);
  const [first] = items;
  const hasName = field.from >= from;
  const valueFrom = hasName ? Math.min(field.valueFrom, to) : first?.from;
  if (valueFrom === undefined) return undefined;
  const known = FIELDS.find((one) => one === name);
  const label = known === undefined ? name : t(`property_${known}`);
  const text = items.map((item) => item.text).join(', ');
  const isAsWritten = first === undefined || (!first.isQuoted && (!isList || (!hasName && items.length === 1)));
  return {
    label: hasName ? label : '',
    valueAt: valueFrom - from,
    tags: tagsOf({ name, items }),
    text: timeOf(text) ?? (isAsWritten ? undefined : text),
  };
}

function timeOf(text: string): string | undefined {
  if (!TIMESTAMP.test(text) || Number.isNaN(Date.parse(text))) return undefined;
  return dateFormat({ dateStyle: 'medium', timeStyle: 'short' }).format(new Date(text));
}
