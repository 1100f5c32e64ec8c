/** Reads the lines of a note's front matter for display, with tags as tags and timestamps in the user's format. */
import { frontMatterList, frontMatterTags } from '../../../main/shared/links/front-matter.ts';
import { dateFormat } from '../../ui/date-format.ts';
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

/** Returns one entry for each line. It is `undefined` unless the line is a field or an item of a field's list. */
export function propertiesOf(frontMatter: string): readonly (Property | undefined)[] {
  let field = '';
  return frontMatter.split('\n').map((line) => {
    const [lead, name] = /^(?:([\p{L}\p{N}_][^:]*):(?:[ \t]+|$)|\s*-[ \t]+)/u.exec(line) ?? [];
    if (lead === undefined) return undefined;
    field = name ?? field;
    const value = line.slice(lead.length);
    const known = FIELDS.find((one) => one === name);
    const tags = frontMatterTags(`${field}: ${value}`);
    return {
      label: known === undefined ? (name ?? '') : t(`property_${known}`),
      valueAt: lead.length,
      tags,
      text: textOf(value),
    };
  });
}

function textOf(value: string): string | undefined {
  if (TIMESTAMP.test(value) && !Number.isNaN(Date.parse(value)))
    return dateFormat({ dateStyle: 'medium', timeStyle: 'short' }).format(new Date(value));
  const isQuotedOrList = /^(?:".*"|'.*'|\[(?!\[).*\])$/.test(value);
  return isQuotedOrList ? frontMatterList(`value: ${value}`, ['value']).join(', ') : undefined;
}
