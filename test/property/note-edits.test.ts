/** Realistic concurrent edits of a note: lines are moved, sorted and placed under headings. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { autoMerge } from '../../main/shared/merge/auto-merge.ts';
import type { Version } from '../../main/shared/merge/versions.ts';
import { interleave } from '../../renderer/content/text/interleave.ts';

const RUNS = { seed: 20_261_222, numRuns: 3_000 };

const version = (dot: string, value: string, contentType: string): Version => ({
  dot,
  value,
  deleted: false,
  encoding: 'utf8',
  contentType,
});

const together = (base: string, texts: readonly string[], contentType = 'text/markdown'): string | undefined =>
  autoMerge(
    texts.map((text, at) => version(`${'abc'[at] ?? 'd'}:1`, text, contentType)),
    version('z:1', base, contentType),
  )?.value;

interface Example {
  readonly base: string;
  readonly one: string;
  readonly other: string;
  /** The expected result in either order of the sides; `undefined` for a manual merge. */
  readonly merged: string | undefined;
}

function check(examples: Readonly<Record<string, Example>>): void {
  for (const [what, { base, one, other, merged }] of Object.entries(examples)) {
    for (const sides of [
      [one, other],
      [other, one],
    ])
      assert.equal(together(base, sides), merged, what);
  }
}

test('a line that one person moved and another changed is a conflict', () => {
  const base = '- [ ] milk\n- [ ] eggs\n- [ ] bread\n- [ ] salt\n';
  const moved = '- [ ] eggs\n- [ ] bread\n- [ ] salt\n- [ ] milk\n';
  const [milk, ticked] = ['- [ ] milk\n', '- [x] milk, 2 l\n'];
  check({
    changed: { base, one: moved, other: base.replace(milk, ticked), merged: undefined },
    'taken out': { base, one: moved, other: base.replace(milk, ''), merged: undefined },
    'moved to the same place': { base, one: moved, other: moved, merged: moved },
    'moved elsewhere': {
      base,
      one: moved,
      other: '- [ ] eggs\n- [ ] milk\n- [ ] bread\n- [ ] salt\n',
      merged: undefined,
    },
    sorted: {
      base,
      one: '- [ ] bread\n- [ ] eggs\n- [ ] milk\n- [ ] salt\n',
      other: base.replace('eggs', '6 eggs'),
      merged: undefined,
    },
    'another line changed': {
      base,
      one: moved,
      other: base.replace('[ ] bread', '[x] bread'),
      merged: moved.replace('[ ] bread', '[x] bread'),
    },
    'done, and replaced by another task': {
      base: '## Open\nOrder toner\nCall Ann\n## Done\nPay rent\n',
      one: '## Open\nCall Ann\n## Done\nPay rent\nOrder toner\n',
      other: '## Open\nBook the room\nCall Ann\n## Done\nPay rent\n',
      merged: undefined,
    },
    'two lines moved elsewhere, one by both': {
      base: 'w0\n- w1\n  - w2\nw3\n',
      one: '- w1\nw3\n  - w2\nw0\n',
      other: '- w1\nw0\nw3\n',
      merged: undefined,
    },
  });
});

test('lines stay under the heading or item that they were written under', () => {
  const base = '# Mon\n- milk\n# Wed\n- eggs\n  - six\n- salt\n';
  check({
    'a section and an item at one place': {
      base,
      one: base.replace('# Wed', '# Tue\n- bread\n# Wed'),
      other: base.replace('# Wed', '- jam\n# Wed'),
      merged: base.replace('# Wed', '- jam\n# Tue\n- bread\n# Wed'),
    },
    'an item and one of a list in it': {
      base,
      one: base.replace('- salt', '- bread\n- salt'),
      other: base.replace('- salt', '  - brown\n- salt'),
      merged: base.replace('- salt', '  - brown\n- bread\n- salt'),
    },
    'a changed last line and a section, and an item': {
      base,
      one: `${base.replace('salt', 'no salt')}# Thu\n- tea\n`,
      other: `${base}- jam\n`,
      merged: `${base.replace('salt', 'no salt')}- jam\n# Thu\n- tea\n`,
    },
    'the section is taken out': {
      base,
      one: base.replace('# Mon\n- milk\n', ''),
      other: base.replace('# Wed', '- jam\n# Wed'),
      merged: undefined,
    },
    'the item is taken out': {
      base,
      one: base.replace('- eggs\n  - six\n', ''),
      other: base.replace('- salt', '  - brown\n- salt'),
      merged: undefined,
    },
    'the heading gets another name': {
      base,
      one: base.replace('# Mon\n', '# Monday\n'),
      other: base.replace('- milk', '- jam\n- milk'),
      merged: undefined,
    },
    'another heading gets another name': {
      base,
      one: base.replace('# Wed', '# Thu'),
      other: base.replace('- milk', '- jam\n- milk'),
      merged: base.replace('- milk\n# Wed', '- jam\n- milk\n# Thu'),
    },
    'a heading is put in further up': {
      base,
      one: base.replace('- eggs', '# Thu\n- eggs'),
      other: `${base}- jam\n`,
      merged: undefined,
    },
    'an underlined heading gets another name': {
      base: 'Mon\n===\na\nb\n',
      one: 'Tue\n===\na\nb\n',
      other: 'Mon\n===\na\nb\nc\n',
      merged: undefined,
    },
    'a comment in code is no heading': {
      base: '```\n# a\n```\n\nx\n',
      one: '```\n# b\n```\n\nx\n',
      other: '```\n# a\n```\n\ny\n',
      merged: '```\n# b\n```\n\ny\n',
    },
    'front matter is no heading': {
      base: '---\nk: a\n---\nx\n',
      one: '---\nk: b\n---\nx\n',
      other: '---\nk: a\n---\ny\n',
      merged: '---\nk: b\n---\ny\n',
    },
    'the block is taken out': {
      base: 'Mon:\n- a\n\nTue:\n- b\n',
      one: 'Mon:\n- a\n',
      other: 'Mon:\n- a\n\nTue:\n- b\n- c\n',
      merged: undefined,
    },
    'an item before one that is put under the last': {
      base,
      one: base.replace('- salt', '  - salt'),
      other: base.replace('- salt', '- jam\n- salt'),
      merged: undefined,
    },
  });
});

test('a merge changes no number', () => {
  const days = '14. Mai: A\n15. Mai: B\n';
  assert.equal(
    together(days, [`${days}16. Mai: dentist\n`, `${days}16. Mai: delivery\n`]),
    `${days}16. Mai: dentist\n16. Mai: delivery\n`,
  );
  const base = '1. mix\n2. wait\n3. bake\n';
  check({
    'a step, and another word below it': {
      base,
      one: '1. heat\n2. mix\n3. wait\n4. bake\n',
      other: base.replace('bake', 'bake it'),
      merged: undefined,
    },
    'the first step taken out': {
      base,
      one: '2. wait\n3. bake\n',
      other: base.replace('wait', 'wait 1 h'),
      merged: '2. wait 1 h\n3. bake\n',
    },
  });
});

const row = (...cells: readonly string[]): string => `| ${cells.join(' | ')} |\n`;
const TABLE = row('Item', 'Count', 'Room') + row('---', '---', '---');

test('two different edits of one line are a conflict', () => {
  const lamp = (count: string, room: string): string => TABLE + row('Lamp', count, room);
  const stock = row('Item', 'Size', 'Count', 'Remark') + row('---', '---', '---', '---');
  check({
    'tick and more words': {
      base: '- [ ] Pay invoice 12\n',
      one: '- [x] Pay invoice 12\n',
      other: '- [ ] Pay invoice 12 and 13\n',
      merged: undefined,
    },
    'tick and another number': {
      base: '- [ ] Pay invoice 12\n',
      one: '- [x] Pay invoice 12\n',
      other: '- [ ] Pay invoice 13\n',
      merged: undefined,
    },
    'tick and the first words': { base: '- [ ] \n', one: '- [x] \n', other: '- [ ] milk\n', merged: undefined },
    'two cells': { base: lamp('4', 'Hall'), one: lamp('3', 'Hall'), other: lamp('4', 'Lab'), merged: undefined },
    'one cell': { base: lamp('4', 'Hall'), one: lamp('3', 'Hall'), other: lamp('5', 'Hall'), merged: undefined },
    'a cell of a row that another row took the place of': {
      base: stock + row('Gloves', 'S', '10', '') + row('Gloves', 'M', '4', ''),
      one: stock + row('Gloves', 'M', '3', '') + row('Gloves', 'L', '10', ''),
      other: stock + row('Gloves', 'S', '10', 'expired') + row('Gloves', 'M', '4', ''),
      merged: undefined,
    },
    'other line breaks': { base: 'a b\rc\n', one: 'a x b\rc\n', other: 'a b\rc d\n', merged: undefined },
  });
});

test('a new row and a new column conflict, in any table syntax', () => {
  for (const [quote, dashes] of [
    ['', ''],
    ['', '|---|\n'],
    ['> ', '> |---|---|\n'],
  ] as const) {
    const table = (header: readonly string[], ...rows: readonly (readonly string[])[]): string =>
      quote + row(...header) + dashes + rows.map((cells) => quote + row(...cells)).join('');
    const [header, desk] = [
      ['Item', 'Room'],
      ['Desk', 'Hall'],
    ];
    const wider = table(header.toSpliced(1, 0, 'Count'), desk.toSpliced(1, 0, '2'));
    check({
      [quote + dashes]: {
        base: table(header, desk),
        one: wider,
        other: table(header, desk, ['Lamp', 'Attic']),
        merged: undefined,
      },
    });
  }
});

test('each tick is an edit of its own', () => {
  const base = '- [ ] milk\n- [ ] eggs\n- [ ] salt\n';
  check({
    'overlapping runs': {
      base,
      one: '- [x] milk\n- [x] eggs\n- [ ] salt\n',
      other: '- [ ] milk\n- [x] eggs\n- [x] salt\n',
      merged: base.replaceAll('[ ]', '[x]'),
    },
    'an item and its child': {
      base: '- [ ] a\n  - [ ] b\n',
      one: '- [x] a\n  - [ ] b\n',
      other: '- [ ] a\n  - [x] b\n',
      merged: '- [x] a\n  - [x] b\n',
    },
    'ticked and moved, and removed': {
      base,
      one: '- [ ] eggs\n- [ ] salt\n- [x] milk\n',
      other: '- [ ] eggs\n- [ ] salt\n',
      merged: undefined,
    },
    'an item between two ticks': {
      base,
      one: base.replaceAll('[ ]', '[x]'),
      other: base.replace('eggs', 'eggs\n- [ ] jam'),
      merged: '- [x] milk\n- [x] eggs\n- [ ] jam\n- [x] salt\n',
    },
  });
});

test('the same change to a number by two people is a conflict', () => {
  const base = `${TABLE}${row('Gloves', '10', 'Lab')}\nLog\n`;
  const taken = base.replace('10', '9');
  const moved = base.replace('Lab', 'Hall');
  check({
    'beside other edits': { base, one: `${taken}- Ann\n`, other: `${taken}- Ben\n`, merged: undefined },
    'with other words': {
      base: '2 lamps\n\nLog\n',
      one: '1 lamp\n\nLog\n- Ann\n',
      other: '1 lamp\n\nLog\n- Ben\n',
      merged: undefined,
    },
    'in equal versions': { base, one: taken, other: taken, merged: taken },
    'a word changed alike': { base, one: `${moved}- Ann\n`, other: moved, merged: `${moved}- Ann\n` },
  });
});

test('an edit that two people type at once is made once', () => {
  const sides = {
    common: 'Stock 10\n\nLog\n',
    mine: 'Stock 9\n\nLog\nAnn\n',
    theirs: 'Stock 9\n\nLog\nBen\n',
    contentType: 'text/markdown',
  };
  assert.equal(interleave(sides)?.text, 'Stock 9\n\nLog\nAnn\nBen\n');
});

test('a line that several people add is there once', () => {
  const list = (...items: readonly string[]): string => items.map((item) => `- ${item}\n`).join('');
  const table = (...items: readonly string[]): string => TABLE + items.map((item) => row(item, '1', 'Lab')).join('');
  for (const noteOf of [list, table]) {
    check({
      'before another': {
        base: noteOf('milk'),
        one: noteOf('milk', 'eggs', 'butter'),
        other: noteOf('milk', 'eggs'),
        merged: noteOf('milk', 'eggs', 'butter'),
      },
      'after another': {
        base: noteOf('milk'),
        one: noteOf('milk', 'butter', 'eggs'),
        other: noteOf('milk', 'eggs'),
        merged: noteOf('milk', 'butter', 'eggs'),
      },
      'after a changed line': {
        base: noteOf('milk'),
        one: noteOf('oat milk', 'eggs'),
        other: noteOf('milk', 'eggs'),
        merged: noteOf('oat milk', 'eggs'),
      },
      'at two places': {
        base: noteOf('milk', 'salt'),
        one: noteOf('eggs', 'milk', 'salt'),
        other: noteOf('milk', 'salt', 'eggs'),
        merged: undefined,
      },
    });
    assert.equal(
      together(noteOf('milk'), [noteOf('milk', 'jam', 'eggs'), noteOf('milk', 'tea', 'eggs')]),
      noteOf('milk', 'jam', 'tea', 'eggs'),
    );
  }
  check({
    paragraphs: { base: 'A\n', one: 'A\n\nB\n\nC\n', other: 'A\n\nB\n', merged: 'A\n\nB\n\nC\n' },
    'under two headings': {
      base: '# A\nx\n# B\ny\n',
      one: '# A\nx\neggs\n# B\ny\n',
      other: '# A\nx\n# B\ny\neggs\n',
      merged: '# A\nx\neggs\n# B\ny\neggs\n',
    },
    'under two labels': {
      base: 'Log\n',
      one: 'Log\nAnn:\n- fed cat\n- x\n',
      other: 'Log\nBen:\n- fed cat\n- y\n',
      merged: undefined,
    },
    'ticked by one': { base: '- [ ] a\n', one: '- [ ] a\n- [ ] e\n', other: '- [ ] a\n- [x] e\n', merged: undefined },
    'empty items say nothing': {
      base: '- a\n- b\n',
      one: '- a\n- \n- b\n',
      other: '- a\n- b\n- \n',
      merged: '- a\n- \n- b\n- \n',
    },
    'in two statements': {
      base: 'Votes\n',
      one: 'Votes\nAnn\nagreed\n',
      other: 'Votes\nBen\nagreed\n',
      merged: undefined,
    },
  });
});

test('paragraphs that several people add stay separate paragraphs', () => {
  assert.equal(together('A\n\nZ\n', ['A\n\nB\n\nZ\n', 'A\n\nC\n\nZ\n']), 'A\n\nB\n\nC\n\nZ\n');
  assert.equal(together('A\n', ['A\n\nB\n', 'A\n\nC\n']), 'A\n\nB\n\nC\n');
  check({
    'and an item stays in its list': {
      base: '- a\n',
      one: '- a\n\nText\n',
      other: '- a\n- b\n',
      merged: '- a\n- b\n\nText\n',
    },
  });
});

test('the same new heading from two people appears once', () => {
  const base = '# Mon\n- milk\n';
  assert.equal(
    together(base, [`${base}\n# Tue\n- eggs\n`, `${base}\n# Tue\n- salt\n`]),
    `${base}\n# Tue\n- eggs\n- salt\n`,
  );
});

test('emptying a note conflicts with concurrent edits', () => {
  check({ emptied: { base: 'milk\neggs\n', one: '', other: 'milk\neggs\nsalt\n', merged: undefined } });
});

test('edits far apart in a long note do not conflict', () => {
  const lines = Array.from({ length: 1_500 }, (_, index) => `line ${index}\n`);
  const ends = lines.with(0, 'first\n').with(-1, 'last\n');
  check({
    long: {
      base: lines.join(''),
      one: ends.join(''),
      other: lines.with(700, 'middle\n').join(''),
      merged: ends.with(700, 'middle\n').join(''),
    },
  });
});

type Lines = readonly string[];
type Step = readonly [kind: keyof typeof EDITS, at: number, to: number];

/** The last word of each line is a unique name. */
const EDITS = {
  change: (lines: Lines, at: number, _to: number, name: string): Lines =>
    lines.map((line, index) => (index === at ? line.replace(/(\S+)$/, `${name} $1`) : line)),
  add: (lines: Lines, at: number, _to: number, name: string): Lines => lines.toSpliced(at, 0, `- ${name}`),
  addSection: (lines: Lines, at: number, _to: number, name: string): Lines =>
    lines.toSpliced(at, 0, `# ${name}h`, `- ${name}`),
  remove: (lines: Lines, at: number): Lines => lines.toSpliced(at, 1),
  removeSome: (lines: Lines, at: number, to: number): Lines => lines.toSpliced(at, to),
  move: (lines: Lines, at: number, to: number): Lines =>
    lines.toSpliced(at, 1).toSpliced(to, 0, ...lines.slice(at, at + 1)),
  sort: (lines: Lines, at: number, to: number): Lines => [
    ...lines.slice(0, at),
    ...lines
      .slice(at, at + to)
      .toSorted()
      .toReversed(),
    ...lines.slice(at + to),
  ],
};
const note = fc
  .array(fc.boolean(), { minLength: 3, maxLength: 9 })
  .map((heads) => heads.map((isHead, index) => `${isHead ? '#' : '-'} n${index}`));
const stepsOf = (kinds: readonly Step[0][]) =>
  fc.array(fc.tuple(fc.constantFrom(...kinds), fc.nat(9), fc.nat(5)), { minLength: 1, maxLength: 3 });
const edited = (lines: Lines, who: string, steps: readonly Step[]): Lines =>
  steps.reduce((text, [kind, at, to], index) => EDITS[kind](text, at, to, who + String(index)), lines);
const textOf = (lines: Lines): string => lines.map((line) => `${line}\n`).join('');
const namesIn = (text: string): Lines => text.match(/\S+$/gm) ?? [];

// @tier ci
test('a merge has every line once, and no deleted line', async () => {
  const steps = stepsOf(Object.keys(EDITS) as Step[0][]);
  await fc.assert(
    fc.property(note, fc.tuple(steps, steps), fc.constantFrom('text/markdown', 'text/css'), (base, people, type) => {
      const sides = people.map((own, index) => textOf(edited(base, index === 0 ? 'ann' : 'ben', own)));
      const merged = together(textOf(base), sides, type);
      if (merged === undefined) return;
      const old = new Set(namesIn(textOf(base)));
      const wanted = new Set(
        [...old, ...sides.flatMap(namesIn)].filter((name) =>
          old.has(name) ? sides.every((side) => namesIn(side).includes(name)) : true,
        ),
      );
      assert.deepEqual([...namesIn(merged)].sort(), [...wanted].sort());
    }),
    RUNS,
  );
});

// @tier ci
test('lines inserted at the same place stay under their own headings', async () => {
  const headings = (text: string): ReadonlyMap<string, string> => {
    let heading = '';
    return new Map(
      text.split('\n').map((line) => {
        const name = line.split(' ')[1] ?? '';
        if (line.startsWith('#')) heading = name;
        return [name, heading];
      }),
    );
  };
  const added = fc.array(fc.constantFrom('#', '-'), { minLength: 1, maxLength: 5 });
  await fc.assert(
    fc.property(note, fc.nat(9), fc.tuple(added, added), (base, at, people) => {
      // Skip cases that insert a heading above an existing item, whose heading would be ambiguous.
      fc.pre(base[at]?.startsWith('-') !== true || people.every((marks) => !marks.includes('#')));
      const sides = people.map((lines, index) =>
        textOf(base.toSpliced(at, 0, ...lines.map((mark, line) => `${mark} ${index === 0 ? 'ann' : 'ben'}${line}`))),
      );
      const merged = headings(together(textOf(base), sides) ?? '');
      for (const [name, heading] of sides.flatMap((side) => [...headings(side)]))
        if (/^(?:ann|ben)/.test(name)) assert.equal(merged.get(name), heading);
    }),
    RUNS,
  );
});
