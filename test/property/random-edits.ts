/**
 * Random documents, edited concurrently by two or three people. The generator tracks the identity of each line, so a
 * test can check a merge without diffing texts as the product does.
 */
import { SeededRandom } from '../sim/world/random.ts';

export const KINDS = ['note', 'checklist', 'table', 'JSON checklist', 'record'] as const;
export type Kind = (typeof KINDS)[number];

/** A line of a note, an item of a checklist, a row of a table or an entry of a record's log. */
export interface Thing {
  /** A single word that identifies the thing through all edits. */
  readonly name: string;
  readonly words: string;
  readonly count: number;
  readonly done: boolean;
  /** The app generates ids at random, so two people who add the same item give it different ids. */
  readonly id: string;
}

export interface Section {
  readonly heading: string;
  readonly style: 'paragraph' | 'list' | 'checklist' | 'table';
  readonly hasExtraColumn: boolean;
  readonly things: readonly Thing[];
}

export interface Doc {
  readonly sections: readonly Section[];
  readonly fields: Readonly<Record<string, string | number>>;
}

export interface Sample {
  readonly kind: Kind;
  readonly contentType: string;
  readonly base: Doc;
  readonly versions: readonly Doc[];
}

/** Names that several people may add concurrently. */
export const COMMON_NAMES = ['eggs', 'toner'];
const STYLES = {
  note: ['paragraph', 'list', 'checklist', 'table'],
  checklist: ['checklist'],
  table: ['table'],
  'JSON checklist': ['checklist'],
  record: ['list'],
} as const;
const FIELDS = {
  name: 'Lamp',
  room: 'Hall',
  owner: 'Ann',
  supplier: 'Lux',
  state: 'fine',
  remark: 'old',
  qty: 10,
  minimum: 2,
  price: 12,
  shelf: 4,
};

/** Each person makes one to three edits. */
export function sampleOf(kind: Kind, people: number, seed: number): Sample {
  const random = new SeededRandom(seed, `${kind} ${people}`);
  const isJson = kind === 'JSON checklist' || kind === 'record';
  const sections = Array.from({ length: isJson ? 1 : random.between(2, 4) }, (_, section): Section => ({
    heading: `Part ${letters(section)}`,
    style: random.pick(STYLES[kind]),
    hasExtraColumn: false,
    things: Array.from({ length: isJson ? random.between(5, 20) : random.between(3, 8) }, (_, index) =>
      thingOf(`old${letters(section)}${letters(index)}`, 'base'),
    ),
  }));
  const base: Doc = { sections, fields: kind === 'record' ? FIELDS : {} };
  const versions = ['ann', 'ben', 'cy'].slice(0, people).map((who) => {
    let doc = base;
    for (let step = random.between(1, 3); step > 0; step -= 1) doc = edited(doc, kind, random, who + letters(step));
    return doc;
  });
  return { kind, contentType: isJson ? 'application/json' : 'text/markdown', base, versions };
}

export function textOf(kind: Kind, { sections, fields }: Doc): string {
  const things = sections.flatMap((section) => section.things);
  if (kind === 'record')
    return `${JSON.stringify({ ...fields, log: things.map((thing) => lineOf(thing, 'paragraph')) }, null, 2)}\n`;
  if (kind === 'JSON checklist')
    return `${JSON.stringify({ items: things.map((thing) => ({ id: thing.id, text: lineOf(thing, 'paragraph'), done: thing.done })) }, null, 2)}\n`;
  return sections.map((section) => `## ${section.heading}\n\n${bodyOf(section)}\n`).join('\n');
}

function bodyOf({ style, things, hasExtraColumn }: Section): string {
  const lines = things.map((thing) => lineOf(thing, style));
  if (style !== 'table') return lines.join(style === 'paragraph' ? '\n\n' : '\n');
  const rows = ['| Item | Remark | Count |', '| --- | --- | --- |', ...lines];
  return rows
    .map((row, index) => (hasExtraColumn ? row.replace(' | ', ` | ${['Size', '---'][index] ?? 'M'} | `) : row))
    .join('\n');
}

function lineOf({ name, words, count, done }: Thing, style: Section['style']): string {
  if (style === 'table') return `| ${name} | ${words} | ${count} |`;
  return `${{ paragraph: '', list: '- ', checklist: done ? '- [x] ' : '- [ ] ' }[style]}${name} ${words} ${count}`;
}

/** The kinds of edit, with their frequency in percent. */
const EDITS = Object.entries({
  append: 22,
  insert: 12,
  'add common': 4,
  reword: 18,
  'tick or count': 20,
  delete: 10,
  replace: 4,
  move: 5,
  'add section': 2,
  'delete section': 1,
  'rename section': 1,
  'add column': 1,
}).flatMap(([edit, share]) => Array.from({ length: share }, () => edit));

function edited(doc: Doc, kind: Kind, random: SeededRandom, name: string): Doc {
  if (kind === 'record' && random.chance(0.6)) {
    const [field, value] = random.pick(Object.entries(doc.fields));
    return { ...doc, fields: { ...doc.fields, [field]: typeof value === 'number' ? value - 1 : name } };
  }
  const edit =
    kind === 'record' ? random.pick(['append', 'append', 'append', 'add common', 'delete']) : random.pick(EDITS);
  const { sections } = doc;
  const index = random.between(0, sections.length - 1);
  const section = sections[index]!;
  const at = random.between(0, Math.max(0, section.things.length - 1));
  const thing = section.things[at];
  const withSection = (change: Partial<Section>): Doc => ({
    ...doc,
    sections: sections.with(index, { ...section, ...change }),
  });
  const spliced = (start: number, removed: number, ...added: readonly Thing[]): Doc =>
    withSection({ things: section.things.toSpliced(start, removed, ...added) });
  if (edit.endsWith('section') && kind !== 'JSON checklist') {
    if (edit === 'rename section') return withSection({ heading: name });
    if (edit === 'delete section' && sections.length > 1) return { ...doc, sections: sections.toSpliced(index, 1) };
    return {
      ...doc,
      sections: sections.toSpliced(index + 1, 0, { ...section, heading: name, things: [thingOf(name, name)] }),
    };
  }
  if (edit === 'add column' && section.style === 'table') return withSection({ hasExtraColumn: true });
  if (edit === 'add common') {
    const common = random.pick(COMMON_NAMES);
    if (!section.things.some((one) => one.name === common))
      return spliced(section.things.length, 0, thingOf(common, name));
  }
  if (thing === undefined || COMMON_NAMES.includes(thing.name))
    return spliced(section.things.length, 0, thingOf(name, name));
  switch (edit) {
    case 'insert':
      return spliced(at, 0, thingOf(name, name));
    case 'reword':
      return spliced(at, 1, { ...thing, words: `by ${name.toUpperCase()}` });
    case 'tick or count':
      return spliced(
        at,
        1,
        section.style === 'checklist' ? { ...thing, done: true } : { ...thing, count: thing.count - 1 },
      );
    case 'delete':
      return spliced(at, 1);
    case 'replace':
      return spliced(at, 1, thingOf(name, name));
    case 'move': {
      const without = spliced(at, 1).sections;
      const to = random.pick([...without.keys()].filter((one) => without[one]!.style === section.style));
      const { things } = without[to]!;
      return {
        ...doc,
        sections: without.with(to, {
          ...without[to]!,
          things: things.toSpliced(random.between(0, things.length), 0, thing),
        }),
      };
    }
    default:
      return spliced(section.things.length, 0, thingOf(name, name));
  }
}

function thingOf(name: string, author: string): Thing {
  return { name, words: 'as usual', count: 10, done: false, id: `${name}-${author}` };
}

function letters(index: number): string {
  return String.fromCharCode(97 + index);
}
