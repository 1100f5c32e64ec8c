/** The operation and the law of cells that hold several values. Each value is a token, so no other law lets it get lost. */
import { withField } from '../../../main/shared/fields/record.ts';
import { contentOf, kindOf } from './content.ts';
import type { Api } from '../../../main/contract/index.ts';
import type { Operation } from './operation.ts';
import { nameOf, type View } from './view.ts';

const KINDS = { crew: 'person', photos: 'file' } as const;
type Field = keyof typeof KINDS;
const FIELDS = Object.keys(KINDS) as Field[];

/** `add-to-cell t4 photos` adds a file to the row's cell, and `crew` a person. */
export const ADD_TO_CELL: Operation = {
  weight: 6,
  draw: (choose) => [choose.thing('row'), choose.among(FIELDS)],
  async run(person, thing, name) {
    const [field, token] = [name as Field, `w${person.now.step}`];
    const { place, texts, context, content } = person.open(thing);
    const changes = [{ column: field, set: { kind: KINDS[field], multiple: true } }];
    await person.api.changeSchema({ bucket: nameOf(place).bucket, changes });
    const value = cellOf(field, [...tokensIn(texts[0]!, field), token]);
    const text = withField(texts[0]!, field, JSON.stringify(value));
    await person.put(place, text, context);
    // No other edit names this part of the row, so the law `merged` allows no conflict between additions.
    const fields = [`${field} ${token}`];
    person.record(thing, { kind: 'write', place, before: content, after: contentOf([text]), fields });
  },
};

/** A cell has each value once, in the form that release 0.10 reads, and its column still allows several. */
export async function* wrongCells({ api, view }: { api: Api; view: View }): AsyncIterable<string> {
  for (const { place, texts } of view.filter((item) => kindOf(item.place) === 'row'))
    for (const [text, field] of texts.flatMap((one) => FIELDS.map((name) => [one, name] as const))) {
      const tokens = tokensIn(text, field);
      if (tokens.length === 0) continue;
      const [actual, expected] = [storedIn(text, field), cellOf(field, tokens)].map((one) =>
        JSON.stringify([one].flat()),
      );
      if (actual !== expected) yield `${place} has ${actual} in ${field}, not ${expected}`;
      const { columns } = await api.schema({ bucket: nameOf(place).bucket });
      if (!columns.some((one) => one.field === field && one.kind === KINDS[field] && one.multiple === true))
        yield `${place} lacks its column ${field}`;
    }
}

function storedIn(text: string, field: Field): unknown {
  return (JSON.parse(text) as Record<string, unknown>)[field] ?? null;
}

function tokensIn(text: string, field: Field): string[] {
  return [...new Set(JSON.stringify(storedIn(text, field)).match(/\bw\d+\b/g))];
}

function cellOf(field: Field, tokens: readonly string[]): unknown {
  if (field === 'photos') return tokens.map((token) => `![${token}](${token}.png)`).join(' ');
  return tokens.length > 1 ? tokens : tokens[0];
}
