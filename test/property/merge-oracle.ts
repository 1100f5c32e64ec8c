/** An oracle for auto-merges of random edits. It has its own parser and shares no code with the merge under test. */
import { autoMerge } from '../../main/shared/merge/auto-merge.ts';
import { COMMON_NAMES, textOf, type Sample } from './random-edits.ts';

/** One line, item or field, with the heading and table header above it. */
interface Statement {
  readonly name: string;
  readonly place: string;
  readonly says: string;
}

const NAME = /\b(?:old[a-z]{2}|(?:ann|ben|cy)[a-z]|eggs|toner)\b/;

/** The automatic merge of the sample; `undefined` if a person has to decide. */
export function mergeOf({ kind, contentType, base, versions }: Sample): string | undefined {
  const [first, ...others] = [base, ...versions].map(
    (doc, index) =>
      ({ dot: `a:${index}`, value: textOf(kind, doc), contentType, encoding: 'utf8', deleted: false }) as const,
  );
  return autoMerge(others, first)?.value;
}

/** Describes the first violation in `merged`, or returns `undefined`. */
export function violationIn({ kind, base, versions }: Sample, merged: string): string | undefined {
  const texts = [...new Set(versions.map((doc) => textOf(kind, doc)))];
  const [before, result, ...sides] = [textOf(kind, base), merged, ...texts].map(statementsIn) as [
    Statement[],
    Statement[],
    ...Statement[][],
  ];
  const count = (all: readonly Statement[], { place, says }: Statement): number =>
    all.filter((one) => one.place === place && one.says === says).length;
  for (const statement of result) {
    if (sides.every((side) => count(side, statement) < count(result, statement)))
      return `nobody wrote "${statement.says}" under "${statement.place}" that often`;
  }
  for (const statement of sides.flat()) {
    if (count(before, statement) === 0 && count(result, statement) === 0)
      return `"${statement.says}" under "${statement.place}" is lost`;
  }
  for (const statement of before) {
    const isKept = sides.every((side) => count(side, statement) > 0);
    if (isKept !== count(result, statement) > 0) return `"${statement.says}" ${isKept ? 'is lost' : 'came back'}`;
  }
  for (const name of new Set(
    result.map((one) => one.name).filter((one) => one !== '' && !COMMON_NAMES.includes(one)),
  )) {
    const [old, ...now] = [before, ...sides].map((all) => all.find((one) => one.name === name)?.says);
    if (result.filter((one) => one.name === name).length > 1) return `${name} is there twice`;
    if (old === undefined) continue;
    if (now.includes(undefined)) return `${name} was deleted`;
    if (now.filter((says) => numberIn(says) !== numberIn(old)).length > 1)
      return `several changed the number of ${name}`;
  }
  return undefined;
}

function statementsIn(text: string): Statement[] {
  const statement = (place: string, says: string): Statement => ({ name: NAME.exec(says)?.[0] ?? '', place, says });
  if (text.startsWith('{')) {
    const {
      items = [],
      log = [],
      ...fields
    } = JSON.parse(text) as { items?: { text: string; done: boolean }[]; log?: string[] };
    return [
      ...items.map((item) => statement('items', `${item.text} ${item.done ? 'done' : 'open'}`)),
      ...log.map((entry) => statement('log', entry)),
      ...Object.entries(fields).map(([name, value]) => ({ name, place: name, says: String(value) })),
    ];
  }
  let [heading, header] = ['', ''];
  return text.split('\n').flatMap((line) => {
    if (!line.startsWith('|')) header = '';
    if (line === '') return [];
    if (line.startsWith('#')) {
      heading = line;
      return [{ name: '', place: '', says: line }];
    }
    const place = heading + header;
    if (line.startsWith('|') && header === '') header = line;
    return [statement(place, line)];
  });
}

function numberIn(says: string | undefined): string | undefined {
  return says?.match(/-?\d+/)?.[0];
}
