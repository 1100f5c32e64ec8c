/** Questions cover only the disputed lines of a note, or rows of a file, so no answer reverts another change. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { csvRows } from '../../main/shared/csv/csv-rows.ts';
import { bothOf } from '../../renderer/workspace/conflicts/model/keep-both.ts';
import { mergeModel } from '../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../renderer/workspace/conflicts/model/outcome.ts';
import { answer, optionsOf, questionsOf, wholeVersion } from '../../renderer/workspace/conflicts/model/questions.ts';
import { textReading } from '../unit/renderer/workspace/conflicts/support.ts';

const RUNS = { seed: 20_270_101, numRuns: 300 };
const PEOPLE = ['ann', 'ben', 'cy'];
const NAMES = ['milk', 'eggs', 'bread', 'tea', 'rice', 'salt'];

const STYLES = {
  checklist: { head: '# Shop\n', gap: '\n', line: (name: string, words: string) => `- [ ] ${name} from ${words}` },
  table: {
    head: '| Item | From |\n| --- | --- |\n',
    gap: '\n',
    line: (name: string, words: string) => `| ${name} | ${words} |`,
  },
  lines: { head: '', gap: '\n', line: (name: string, words: string) => `Get ${name} from ${words}.` },
  paragraphs: { head: '# Shop\n\n', gap: '\n\n', line: (name: string, words: string) => `Get ${name} from ${words}.` },
};

/** The edit applied to each line. In a dispute, the next person rewords the line too. */
const steps = fc.array(
  fc.record({ does: fc.constantFrom('keep', 'tick', 'reword', 'add', 'remove', 'dispute'), who: fc.nat(2) }),
  { minLength: 2, maxLength: NAMES.length },
);

for (const [style, { head, gap, line }] of Object.entries(STYLES)) {
  test(`whatever cards are chosen, an undisputed change is in the result: ${style}`, async () => {
    const picks = fc.array(fc.nat(11), { minLength: NAMES.length, maxLength: NAMES.length });
    await fc.assert(
      fc.property(steps, picks, fc.constantFrom(2, 3), fc.constantFrom('', '\n'), (plan, picked, people, end) => {
        // The last paragraph is removed with the blank line above it. An insertion between the two disputes that removal.
        const lastKept = plan.findLast(({ does }) => does !== 'remove');
        fc.pre(style !== 'paragraphs' || lastKept?.does !== 'add' || lastKept === plan.at(-1));
        const rows = plan.map(({ does, who }, at) => {
          const name = NAMES[at]!;
          const before = line(name, 'town');
          const changed = (person: string): string[] => {
            if (does === 'keep') return [before];
            if (does === 'tick') return [before.replace('[ ]', '[x]')];
            if (does === 'add') return [before, line(`more${name}`, person)];
            return does === 'remove' ? [] : [line(name, person)];
          };
          const authors = (does === 'dispute' ? [who, who + 1] : [who]).map((one) => PEOPLE[one % people]!);
          return { before, authors, changed };
        });
        const textOf = (lines: readonly string[]): string => head + lines.join(gap) + end;
        const base = textOf(rows.map(({ before }) => before));
        const versions = PEOPLE.slice(0, people).map((person) =>
          textOf(rows.flatMap(({ before, authors, changed }) => (authors.includes(person) ? changed(person) : before))),
        );
        const model = mergeModel(textReading(base, versions));
        const choices = questionsOf(model)
          .filter(({ isAutomatic }) => !isAutomatic)
          .flatMap((question, at) => {
            const options = optionsOf(model, question);
            return Object.entries(options[picked[at]! % options.length]!.choices);
          });
        const { preview } = computeMergeOutcome(model, Object.fromEntries(choices));
        const result = (preview ?? '').slice(head.length).split('\n').filter(Boolean);
        const expected = rows.flatMap(({ before, authors, changed }) => {
          const wordings = authors.flatMap(changed);
          return authors.length === 1 ? wordings : (wordings.find((one) => result.includes(one)) ?? before);
        });
        assert.deepEqual(result, expected, JSON.stringify([base, ...versions, preview]));
        for (const [column, { value }] of model.columns.entries())
          assert.equal(computeMergeOutcome(model, wholeVersion(model, column)).preview, value);
      }),
      RUNS,
    );
  });
}

for (const [style, { head, gap, line }] of Object.entries(STYLES)) {
  // @tier ci, portable
  test(`below a renamed heading, a card keeps all edits that it does not dispute: ${style}`, async () => {
    // Each line is kept, or reworded by one of the two people who did not rename the heading.
    const editors = fc.array(fc.nat(2), { minLength: 3, maxLength: NAMES.length });
    await fc.assert(
      fc.property(editors, fc.nat(2), (plan, renamer) => {
        fc.pre(plan.slice(1).some((who) => who !== renamer));
        const linesOf = (people: readonly number[]): string[] =>
          plan.map((who, at) => line(NAMES[at]!, who !== renamer && people.includes(who) ? PEOPLE[who]! : 'town'));
        // The first line stands above the heading, so nobody disputes its change.
        const textOf = (people: readonly number[], above = people): string => {
          const heading = people.includes(renamer) ? '# Tuesday' : '# Monday';
          const header = style === 'table' ? head : '';
          return `${[header + linesOf(above)[0], heading, header + linesOf(people).slice(1).join(gap)].join(gap)}\n`;
        };
        const everyone = [...PEOPLE.keys()];
        const model = mergeModel(
          textReading(
            textOf([]),
            everyone.map((who) => textOf([who])),
          ),
        );
        const results = questionsOf(model)
          .filter(({ isAutomatic }) => !isAutomatic)
          .flatMap((question) => optionsOf(model, question))
          .map(({ choices }) => computeMergeOutcome(model, choices).preview);
        const sides = [[renamer], everyone.filter((who) => who !== renamer), []];
        assert.deepEqual(results.sort(), sides.map((people) => textOf(people, everyone)).sort());
        for (const [column, { value }] of model.columns.entries())
          assert.equal(computeMergeOutcome(model, wholeVersion(model, column)).preview, value);
      }),
      { ...RUNS, numRuns: 60 },
    );
  });
}

type Rows = readonly (readonly string[])[];

function csvFile(separator: string, lineEnd: string, start: string, end: string) {
  const quoted = (cell: string): string => (/\W/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
  return {
    type: 'text/csv',
    write: (rows: Rows) =>
      start + [['Item', 'From', 'Note'], ...rows].map((row) => row.map(quoted).join(separator)).join(lineEnd) + end,
    parse: (text: string): Rows => Array.from(csvRows(text, separator), ({ cells }) => cells).slice(1),
  };
}

const FILES = {
  CSV: csvFile(',', '\n', '', '\n'),
  'CSV of Excel': csvFile(';', '\r\n', '\uFEFF', '\r\n'),
  'CSV with tabs, CR and no final line end': csvFile('\t', '\r', '', ''),
  'JSON list': {
    type: 'application/json',
    write: (rows: Rows) => JSON.stringify({ shop: rows.map(([item, from, note]) => ({ item, from, note })) }),
    parse: (text: string): Rows => (JSON.parse(text) as { shop: object[] }).shop.map(Object.values),
  },
};

/** In the last three, the next person also changes the row's second cell. */
const ROW_EDITS = ['keep', 'edit', 'add', 'remove', 'move', 'dispute', 'dispute note', 'dispute move'] as const;

for (const [style, { type, write, parse }] of Object.entries(FILES)) {
  test(`whatever is chosen, a file parses, and has each undisputed change and no row twice: ${style}`, async () => {
    const step = fc.record({ does: fc.constantFrom(...ROW_EDITS), who: fc.nat(2), pick: fc.nat(11) });
    const plans = fc.array(step, { minLength: 2, maxLength: NAMES.length });
    const row = (name: string, from = 'town', note = 'a "fine",\nfresh;'): string[] => [name, from, `${note} ${name}`];
    await fc.assert(
      fc.property(plans, fc.constantFrom(2, 3), (plan, people) => {
        const rows = plan.map(({ does, who }, at) => {
          const [name, author] = [NAMES[at]!, PEOPLE[who % people]!];
          const rival = does.startsWith('dispute') ? PEOPLE[(who + 1) % people] : undefined;
          const rowsOf = (person: string): Rows => {
            if (person !== author) return [person === rival ? row(name, person) : row(name)];
            if (does === 'edit' || does === 'dispute') return [row(name, person)];
            if (does === 'add') return [row(name), row(`more${name}`, person)];
            if (does === 'dispute note') return [row(name, 'town', person)];
            return does === 'remove' ? [] : [row(name)];
          };
          // A CSV file merges different cells of a row without a question.
          const isJoined = does === 'dispute note' && type === 'text/csv';
          const merged = isJoined ? [row(name, rival, author)] : rowsOf(author);
          return {
            name,
            isDisputed: rival !== undefined && !isJoined,
            merged,
            rowsOf,
            mover: ['move', 'dispute move'].includes(does) ? author : undefined,
          };
        });
        // Rows move past these, so that no other row can count as the moved one.
        const footer = Array.from({ length: NAMES.length + 1 }, (_, at) => row(`last${at}`));
        const fileOf = (person: string): string =>
          write([
            ...rows.flatMap(({ mover, rowsOf }) => (mover === person ? [] : rowsOf(person))),
            ...footer,
            ...rows.flatMap(({ mover, rowsOf }) => (mover === person ? rowsOf(person) : [])),
          ]);
        const model = mergeModel(textReading(fileOf('nobody'), PEOPLE.slice(0, people).map(fileOf), type));
        const questions = questionsOf(model).filter(({ isAutomatic }) => !isAutomatic);
        const disputed = rows.flatMap(({ name, isDisputed }) => (isDisputed ? name : []));
        assert.equal(questions.length, disputed.length);
        const choices = questions.flatMap((question, at) => {
          const answers = optionsOf(model, question).map((option) => option.choices);
          if (question.decisions.every(bothOf)) answers.push(answer(question, { take: 'both' }));
          return Object.entries(answers[plan[at]!.pick % answers.length]!);
        });
        const { preview } = computeMergeOutcome(model, Object.fromEntries(choices));
        const result = parse(preview);
        assert.equal(preview, write(result));
        assert.deepEqual(
          result.map((cells) => (disputed.includes(cells[0]!) ? cells.slice(0, 1) : cells)).sort(),
          [...rows.flatMap(({ name, isDisputed, merged }) => (isDisputed ? [[name]] : merged)), ...footer].sort(),
        );
        for (const [column, { value }] of model.columns.entries())
          assert.equal(computeMergeOutcome(model, wholeVersion(model, column)).preview, value);
      }),
      { ...RUNS, numRuns: 150 },
    );
  });
}
