/**
 * The law of notes: typing or pasting changes no character but those entered, and every sign that was entered is shown,
 * unless it is markup on purpose. `TYPING_SEEDS=A-B` sets the seeds.
 */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deleteCharBackward, insertNewlineAndIndent } from '@codemirror/commands';
import { EditorState, type StateCommand } from '@codemirror/state';
import { keymap } from '@codemirror/view';
import { shownTextOf } from '../../main/shared/links/shown-text.ts';
import { markdownSupport } from '../../renderer/content/notes/editor-syntax.ts';
import { pageKeys, typedRule, typedTick } from '../../renderer/content/notes/page-keys.ts';
import { piecesOf, type Piece } from '../../renderer/content/notes/pieces.ts';
import { insertPlainText } from '../../renderer/content/notes/plain-text.ts';
import { SeededRandom } from '../sim/world/random.ts';
import { parsed } from '../unit/renderer/content/notes/notes.ts';
import { glyphsOf } from '../unit/renderer/content/notes/page-glyphs.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['TYPING_SEEDS'] ?? '1-6').split('-').map(Number);
const TRIALS = 20;
const EXTENSIONS = [markdownSupport(), pageKeys];

const words = (all: string): readonly string[] => all.split(' ');
const AMOUNTS = words('2 12 0,5 8.25 1.000 x n (a+b) 3½ 10² -4');
const UNITS = ['', '', '', ' €', ' %', ' kg', ...words('€ $ £ % ‰ ° °C " \' ` m² µl kg 円 ₹ ,- .')];
const OPERATORS = [
  ...words('* * * ** _ __ = == ~ ~~ ^ + - / \\ < > <= | & # ` .. ...'),
  ' * ',
  ' + ',
  ' = ',
  ' *',
  '* ',
];
const NAMES = words('nas _raw a_b_ __init__ * ** *.* ~tmp $x #1 [1] (2) . .. copy; &amp; !');
const OTHERS = [
  ...words('>5 >=3 >>2 <10 +3 -2 #4 ^2 ~5 ~~~ == = -- ==> <== a[i](x) m[[1]] ![1] &copy; &#8364; <br> <b> <p <!-- \\'),
  ...['[Anna]: ok', '[1]: 12€', '2**a**x**b**', 'src/**/a/**/b', '가로*세로*높이'],
  ...['+ 3', '3.-5.', '1.5.2027', '10:30', '5*', '*1', '5 # 6 #', 'Anna <a_b@example.org>', '_a_@example.org'],
  ...words('a*b*c@example.org https://example.org/_a_/*?b=1&copy; www.example.org/a\\_b'),
];
const SIGNS = [...'!"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~'];
const DETOURS = [...Array.from({ length: 14 }, () => ''), '←→', 'q⌫'];
const MARKS = words('* ** _ __ ~~ == `');

/** The manual's rule, read generously from the text alone. The generator discards a line that may meet it by chance. */
const ON_PURPOSE = [
  /^(?:[-*]|>+|#{1,6}|\d+[.)]|\[\^.*\]:|\[[ x]?\])(?: |$)/,
  /^(?:```|[-*_ ]{3,}$|[-:| ]*\|[-:| ]*$)/,
  /^\[.*\]: +\S*(?:[:/#]|\.[a-z])/,
  /(?:^| )[([{"']*([*_]|~~|==)(?=\S).*\1[)\]}"'.,;:!?]*(?: |$|'s|[-/,+&]?[*~=`[])/,
  /(?:^| |\p{L}[-:,])[([{"']*(?:(\*\*|~~|==)(?=\S).*\1(?![a-z\d(])|`.*`)/u,
  /(?:^|[-:,/' ])[([{"']*(?:!?\[.*(?:\]\]|\]\(.*\))|<https:.*>)/,
  / \^[a-z][a-z\d-]*$|^\^[a-z]/,
];

/** A text, and what a reader must see of it. */
type Sample = readonly [source: string, shown: string];

/** Markdown on purpose, which must be stored byte for byte. */
const DELIBERATE: readonly Sample[] = [
  ['[docs](https://example.org)', 'docs'],
  ['[docs](https://example.org)—read', 'docs—read'],
  ['[[Plan]]', 'Plan'],
  ["[[Anna]]'s", "Anna's"],
  ["l'[[Atelier]]", "l'Atelier"],
  ['[[A]]/[[B]],[[C]]', 'A/B,C'],
  ['Link:[[Plan]]', 'Link:Plan'],
  ['see—[[Plan]]—now', 'see—Plan—now'],
  ['`npm test`', 'npm test'],
  ['`2*3*4`', '2*3*4'],
  ['`C:\\dir\\_old`', 'C:\\dir\\_old'],
  ['`a`/`b`', 'a/b'],
  ['`id`s', 'ids'],
  ['**bold**', 'bold'],
  ['**Anna**/**Ben**', 'Anna/Ben'],
  ['*a*-*b*', 'a-b'],
  ['**Ringleaf**-Team', 'Ringleaf-Team'],
  ['**12**€ **5**%', '12€ 5%'],
  ['👉**Go**✅', '👉Go✅'],
  ['**중요**합니다 [[Plan]]을', '중요합니다 Plan을'],
  ['**यह**। *مهم*،', 'यह। مهم،'],
  ['2024年**重要**です', '2024年重要です'],
  ['API的**重要**说明', 'API的重要说明'],
  ['第1章[[計画]]を', '第1章計画を'],
];

/** Stored notes, as this editor and others write them. `¦` marks where text is entered within a line. */
const WITHIN: readonly Sample[] = [
  ['¦', '¦'],
  ['¦ each', '¦ each'],
  ['Total: ¦', 'Total: ¦'],
  ['# Costs ¦', 'Costs ¦'],
  ['2*4 and ¦', '2*4 and ¦'],
  ['¦ or 5*2', '¦ or 5*2'],
  ['2\\*4*8 ¦ \\\\\\nas\\\\_old', '2*4*8 ¦ \\\\nas\\_old'],
  ['un*believ*able ¦ `a*b` **so**', 'unbelievable ¦ a*b so'],
  ['*about ¦ each*', 'about ¦ each'],
  ['**about ¦ each**', 'about ¦ each'],
  ['Above\n¦\nbelow_ 3*4', 'Above\n¦\nbelow_ 3*4'],
  ['- milk\n- ¦\n- eggs', 'milk\n¦\neggs'],
  ['1. saw ¦\n2. plane', '1. saw ¦\n2. plane'],
  ['> Ben: ¦', 'Ben: ¦'],
  ['+ a<br>b &amp; <a@example.org> ¦', 'ab & a@example.org ¦'],
];
/** Here `¦` is an empty line, which can also take a date. */
const BESIDE: readonly Sample[] = [
  ['¦', '¦'],
  ['Dates\n¦', 'Dates\n¦'],
  ['3. Mai Lieferung\n¦', '3. Mai Lieferung\n¦'],
  ['¦\n3. Mai\n4. Mai', '¦\n3. Mai\n4. Mai'],
  ['1. saw\n2. plane\n¦\n3. sand', '1. saw\n2. plane\n¦\n3. sand'],
  ['1. Mai\n\n¦', '1. Mai\n¦'],
  ['1. saw\n1. plane\n¦', '1. saw\n2. plane\n¦'],
  ['03) Mai\n¦', '03) Mai\n¦'],
  ['- milk\n¦', 'milk\n¦'],
];

class Writer {
  readonly #random: SeededRandom;

  constructor(seed: number) {
    this.#random = new SeededRandom(seed, 'typing');
  }

  pick<T>(all: readonly T[]): T {
    return this.#random.pick(all);
  }

  #some(most: number, make: () => string): readonly string[] {
    return Array.from({ length: this.pick([1, 2, 3, 4].slice(0, most)) }, make);
  }

  #term(): string {
    const amount = (): string => this.pick(AMOUNTS) + this.pick(UNITS);
    const sum = (): string => this.#some(3, () => amount() + this.pick(OPERATORS)).join('') + amount();
    const separator = this.pick(['\\', '/', '', '.']);
    return this.pick([
      sum,
      sum,
      () => this.pick(['', 'C:\\', '\\\\', '~/']) + this.#some(4, () => this.pick(NAMES)).join(separator),
      () => this.pick(OTHERS),
      () => this.#some(4, () => this.pick(SIGNS) + this.pick(['', 'a', '1'])).join(''),
    ])();
  }

  plainLine(): string {
    for (;;) {
      const line = this.#some(3, () => this.#term()).join(' ');
      if (!ON_PURPOSE.some((rule) => rule.test(line))) return line;
    }
  }

  /** @param pairs Whether the line may have a pair of marks around whole words. */
  line(pairs: boolean): Sample {
    const [line, mark] = [this.plainLine(), this.pick(MARKS)];
    return pairs && !line.includes(mark.charAt(0)) && this.pick([true, false, false])
      ? [`${line} (${mark}net 2,5${mark}).`, `${line} (net 2,5).`]
      : [line, line];
  }

  /** The keys for a text, with a cursor move there and back, or a typo and its Backspace. */
  keysFor(text: string): string {
    return Array.from(text, (sign) => sign + (sign === '\n' ? '' : this.pick(DETOURS))).join('');
  }

  date(): Sample {
    const line = `${this.pick(words('1 1 2 3 4 03 28'))}${this.pick(words('. . . )'))} Mai ${this.plainLine()}`;
    return [line, line];
  }
}

function pressBound(state: EditorState, name: string, fallback: StateCommand): EditorState {
  const bindings = state.facet(keymap).flat();
  const commands = bindings.filter(({ key }) => key === name).map(({ run }) => run as StateCommand);
  let next = state;
  [...commands, fallback].some((run) => run({ state, dispatch: (done) => (next = done.state) }));
  return next;
}

function press(state: EditorState, key: string): EditorState {
  if (key === '\n') return pressBound(state, 'Enter', insertNewlineAndIndent);
  if (key === '⌫') return pressBound(state, 'Backspace', deleteCharBackward as StateCommand);
  const { head } = state.selection.main;
  const anchor = { '←': head - 1, '→': head + 1, '⇱': 0, '⇲': state.doc.length }[key];
  if (anchor !== undefined) return state.update({ selection: { anchor }, filter: false }).state;
  const shorthand = typedRule(state, head, head, key) ?? typedTick(state, head, head, key);
  return state.update(shorthand ?? { ...state.replaceSelection(key), userEvent: 'input.type' }).state;
}

const WAYS = {
  typed: (start: EditorState, text: string) => [...text].reduce((state, key) => parsed(press(state, key)), start),
  pasted: (start: EditorState, text: string) => insertPlainText(start, start.selection.main, text, false).state,
};

/** The text as a browser prints it. An item without a marker of its own is counted. */
function printed(pieces: readonly (Piece | string)[], start?: number): string {
  return pieces
    .map((piece, index) => {
      if (typeof piece === 'string') return piece;
      const marker = start === undefined ? '' : (piece.marker ?? `${start + index}.`);
      return marker + printed(piece.in, piece.start);
    })
    .join('');
}

const VIEWS = {
  page: (note: string) =>
    glyphsOf(note)
      .map(({ text, marker }) => (marker === '•' ? '' : (marker ?? text)))
      .join(''),
  search: shownTextOf,
  paper: (note: string) => printed(piecesOf(note)),
};

const signsOf = (text: string): string => text.replaceAll(/\s/g, '');

/** Whether `stored` is `written` with nothing but backslashes added. */
function isEscaped(stored: string, written: string): boolean {
  let at = 0;
  for (const sign of stored) {
    if (written.startsWith(sign, at)) at += sign.length;
    else if (sign !== '\\') return false;
  }
  return at === written.length;
}

function stateAt(before: string, after = ''): EditorState {
  const selection = { anchor: before.length };
  return parsed(EditorState.create({ doc: before + after, selection, extensions: EXTENSIONS }));
}

function trial(writer: Writer, way: keyof typeof WAYS): void {
  const isBeside = writer.pick([true, false]);
  const [note, noteShown] = writer.pick(isBeside ? BESIDE : WITHIN);
  const lines = [isBeside && writer.pick([true, false]) ? writer.date() : writer.line(!/^\*/.test(note))];
  // Enter in a list adds an item on purpose.
  if (isBeside && way === 'pasted') lines.push(writer.pick([writer.date(), writer.line(true)]));
  else if (isBeside && !/^[-\d]/m.test(`${note}\n${lines[0]?.[0]}`)) lines.push(writer.line(true));
  const [text = '', shown = ''] = [0, 1].map((side) => lines.map((line) => line[side]).join('\n'));
  const [before = '', after = ''] = note.split('¦');
  const keys = way === 'typed' ? writer.keysFor(text) : text;
  const stored = WAYS[way](stateAt(before, after), keys).doc.toString();
  const story = `${JSON.stringify(keys)} ${way} into ${JSON.stringify(note)} is stored as ${JSON.stringify(stored)}`;
  const entered = stored.slice(before.length, stored.length - after.length);
  assert.ok(stored.startsWith(before) && stored.endsWith(after) && isEscaped(entered, text), story);
  const expected = noteShown.replace('¦', () => shown);
  for (const [name, view] of Object.entries(VIEWS))
    assert.equal(signsOf(view(stored)), signsOf(expected), `${story}, and the ${name} shows ${view(stored)}`);
}

/** Deliberate Markdown between two words, also if its end is deleted and typed again. */
function deliberateTrial(writer: Writer): void {
  const [source, shown] = writer.pick(DELIBERATE);
  const signs = [...source];
  const end = signs.slice(writer.pick([...signs.keys()]));
  const retyped = '⌫'.repeat(end.length) + end.join('');
  for (const [way, before, keys] of [
    ['pasted', 'See ', source],
    ['typed', 'See ', writer.keysFor(source)],
    ['typed', `See ${source}`, retyped],
  ] as const) {
    const stored = WAYS[way](stateAt(before, ' now'), keys).doc.toString();
    assert.equal(stored, `See ${source} now`, `${keys} ${way} after ${before} is stored as ${stored}`);
  }
  assert.equal(shownTextOf(`# See ${source} now`), `See ${shown} now`);
}

test('blocks and pictures on purpose are stored as they are entered', () => {
  const texts = ['![a](a.png)![b](b.png)', '```\n2*3*4\n```', '[a]: https://example.org', '[a]: plans/b.md'];
  for (const text of texts)
    for (const enter of Object.values(WAYS)) assert.equal(enter(stateAt(''), text).doc.toString(), text);
  assert.equal(WAYS.pasted(stateAt(''), '~~~\n2*3*4\n~~~').doc.toString(), '~~~\n2*3*4\n~~~');
});

for (const [before, keys, stored] of [
  ['', '`2*3*4⇱a ⇲`', 'a `2*3*4`'],
  ['Above\n', '`C:\\dir\\_old⇱⇲`', 'Above\n`C:\\dir\\_old`'],
  ['', '**bold*⇱a ⇲*', 'a **bold**'],
  ['', '**bold**⇱un', 'un**bold**'],
  ['Above\n', '-←→ a', 'Above\n- a'],
  ['', '**a**x**b**', '\\*\\*a\\*\\*x\\*\\*b**'],
  ['3. Mai', '\n28. Mai', '3. Mai\n28. Mai'],
  ['1. saw', '\n28. Mai', '1. saw\n2. 28. Mai'],
] as const)
  test(`the keys ${JSON.stringify(keys)} after ${JSON.stringify(before)}`, () => {
    assert.equal(WAYS.typed(stateAt(before), keys).doc.toString(), stored);
  });

test('a date that is pasted after Enter replaces the automatic number', () => {
  const state = WAYS.typed(stateAt(''), '3. Mai Lieferung\n');
  assert.equal(WAYS.pasted(state, '28. Mai Abnahme').doc.toString(), '3. Mai Lieferung\n28. Mai Abnahme');
});

for (let seed = FIRST; seed <= LAST; seed += 1)
  test(`what is typed or pasted is stored and shown, seed ${seed}`, () => {
    const writer = new Writer(seed);
    for (let count = 0; count < TRIALS; count += 1) trial(writer, count % 2 === 0 ? 'typed' : 'pasted');
    deliberateTrial(writer);
  });
