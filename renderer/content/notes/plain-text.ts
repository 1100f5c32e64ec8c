/** Inserts plain text into the formatted view: as if it were typed, or literally, so that the page shows every sign. */
import { ensureSyntaxTree, syntaxTree } from '@codemirror/language';
import { EditorState, type Transaction } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import { longestBackticks } from '../../../main/shared/html/escape.ts';
import { FRONT_MATTER_CHARS_MAX, frontMatterEnd } from '../../../main/shared/links/front-matter.ts';
import type { Span } from '../../../main/shared/span.ts';
import { toWritten } from '../../../main/shared/markdown-table.ts';
import { toRead } from '../text/table-text.ts';
import { isInCell } from './commands.ts';
import { markdownSupport } from './editor-syntax.ts';
import { lineSyntaxOf } from './line-syntax.ts';
import { typedText } from './typed-text.ts';
import { plainPaste } from './typing-run.ts';

const PUNCTUATION = '[!-/:-@[-`{-~]';
/** The signs that can be inline markup where they stand. Others get no backslash, so the source stays readable. */
const INLINE_SIGNS = [
  /[*`[\]]/,
  new RegExp(String.raw`\\(?=${PUNCTUATION}|$)`),
  /(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])/u,
  /~(?=~)|(?<=~)~|=(?==)|(?<==)=/,
  /<(?=\S)|>(?<=<br\s*\/?>)|&(?=#?\w+;)/,
  /(?<!\S)[#^]|(?<=\])[(^]|!(?=\[)/,
];
/** The signs that make a line a list item, a quote, a rule, an underline or a table's delimiter row. */
const LINE_SIGNS = [
  /[-+](?<=^[ \t]*.)(?=\s|$)/,
  />(?<=^[ \t]*.)/,
  /[-=:|](?<=^[ \t]*.)(?=[-=:| \t]*$)/,
  /[.)](?<=^[ \t]*\d{1,9}.)(?=\s|$)/,
];
const anyOf = (patterns: readonly RegExp[]): RegExp => new RegExp(patterns.map((one) => one.source).join('|'), 'gimu');
const SIGNS_IN_CELL = anyOf(INLINE_SIGNS);
const SIGNS_IN_TEXT = anyOf([...INLINE_SIGNS, ...LINE_SIGNS]);
/** A bare address would show the backslashes in it, so it must not become a link. */
const ESCAPED_ADDRESS = /(?<=https?):(?=\/\/\S*\\)|(?<=www)\.(?=\S*\\)/g;
/** An indentation that can begin a code block: in the first two lines, which may follow any block, or after a blank one. */
const CODE_INDENT = /(?<=^(?:.*\n)?|\n[ \t]*\n)(?= {4}| {0,3}\t)[ \t](?=.*\S)/g;

const [WORD, LINE, ALL] = [/^[^\s<]*/, /^.*/, /^[^]*/];
/** The nodes that have no escapes, and how much of the inserted text stays inside them. */
const VERBATIM: Readonly<Record<string, RegExp>> = { URL: WORD, NoteLink: LINE, NotePicture: LINE, HTMLBlock: ALL };

/** The syntax around a letter that replaces `range`. Unlike the cursor alone, the letter also finds empty inline code. */
class Surroundings {
  readonly nodes: SyntaxNode[] = [];
  readonly #state: EditorState;
  readonly #at: number;

  constructor(state: EditorState, { from, to }: Span) {
    this.#state = state.update({ changes: { from, to, insert: 'x' }, filter: false }).state;
    this.#at = from;
    const tree = ensureSyntaxTree(this.#state, from + 1, Infinity) ?? syntaxTree(this.#state);
    for (let node: SyntaxNode | null = tree.resolveInner(from, 1); node !== null; node = node.parent)
      this.nodes.push(node);
  }

  find(...names: readonly string[]): SyntaxNode | undefined {
    return this.nodes.find(({ name }) => names.includes(name));
  }

  /** Front matter is shown as YAML while the cursor is in it. */
  get isCodeBlock(): boolean {
    const matterEnd = frontMatterEnd(this.#state.sliceDoc(0, FRONT_MATTER_CHARS_MAX));
    return this.#at < matterEnd || this.find('FencedCode', 'CodeBlock') !== undefined;
  }

  /** Matches the part of the inserted text that takes no escapes. */
  get verbatim(): RegExp | undefined {
    const before = this.nodes.at(-1)?.resolveInner(this.#at, -1).name ?? '';
    const isJustOpened =
      /(?:`|\[\[)$/.test(this.#state.sliceDoc(Math.max(0, this.#at - 2), this.#at)) &&
      !['CodeMark', 'Escape'].includes(before);
    return isJustOpened ? LINE : VERBATIM[this.find(...Object.keys(VERBATIM))?.name ?? ''];
  }
}

/** Whether text that replaces `range` is code, which has no formatting and no escapes. */
export function isInCode(state: EditorState, range: Span): boolean {
  const around = new Surroundings(state, range);
  return around.isCodeBlock || around.find('InlineCode') !== undefined;
}

/** The transaction that replaces `range` with the text, and puts the cursor after it. */
export function insertPlainText(state: EditorState, range: Span, plain: string, isLiteral: boolean): Transaction {
  const text = plain.replaceAll(/\r\n?/g, '\n');
  const written = isInCell(state, range) ? toWritten : (same: string) => same;
  const replace = ({ from, to }: Span, before: string, behind = ''): Transaction =>
    state.update({
      changes: { from, to, insert: written(before) + written(behind) },
      selection: { anchor: from + written(before).length },
      userEvent: 'input.paste',
      annotations: isLiteral ? [] : plainPaste.of(true),
      scrollIntoView: true,
    });
  const around = new Surroundings(state, range);
  if (around.isCodeBlock || !isLiteral) return replace(range, text);
  const code = around.find('InlineCode');
  if (code === undefined) {
    const verbatim = around.verbatim?.exec(text)?.[0] ?? '';
    return replace(range, verbatim + escapeSigns(state, range, verbatim, text.slice(verbatim.length)));
  }
  if (!/[`\n]/.test(text)) return replace(range, text);
  // A backtick or a new block would end the code, so it gets new fences.
  const whole = { from: code.from, to: code.to - 1 + range.to - range.from };
  const fence = (code.firstChild?.to ?? code.from) - code.from;
  const read = isInCell(state, range) ? toRead : (same: string) => same;
  const behind = read(state.sliceDoc(range.to, whole.to - fence));
  const lines = (read(state.sliceDoc(whole.from + fence, range.from)) + text + behind).split('\n');
  const fenced = lines.map(inlineCode).join('\n');
  const cursor = fenced.replace(/ ?`+$/, '').length - behind.length;
  return replace(whole, fenced.slice(0, cursor), fenced.slice(cursor));
}

function inlineCode(line: string): string {
  if (line.trim() === '') return line;
  // A line that starts with three backticks is no code block if more follow in it.
  const fence = '`'.repeat(longestBackticks(line) + 1);
  const gap = /^`|`$/.test(line) ? ' ' : '';
  return fence + gap + line + gap + fence;
}

/** @param verbatim The text that is inserted before `text`, without escapes. */
function escapeSigns(state: EditorState, range: Span, verbatim: string, text: string): string {
  const isCell = isInCell(state, range);
  const { textFrom } = lineSyntaxOf(state, state.doc.lineAt(range.from));
  const before = state.sliceDoc(Math.min(textFrom, range.from), range.from) + verbatim;
  const behind = state.sliceDoc(range.to, state.doc.lineAt(range.to).to);
  const marked = (before + text + behind).replaceAll(isCell ? SIGNS_IN_CELL : SIGNS_IN_TEXT, (sign, at: number) =>
    at >= before.length && at < before.length + text.length ? `\\${sign}` : sign,
  );
  let escaped = marked.slice(before.length, marked.length - behind.length).replaceAll(ESCAPED_ADDRESS, '\\$&');
  if (!isCell)
    escaped = escaped.replaceAll(CODE_INDENT, (blank, at: number) =>
      at === 0 && before.trim() !== '' ? blank : `&#${blank.charCodeAt(0)};`,
    );
  // A single backslash before the cursor would escape the first sign, or the line break.
  const isDangling = /(?<!\\)(?:\\\\)*\\$/.test(before) && new RegExp(`^(?:${PUNCTUATION}|\n)`).test(escaped);
  return isDangling ? `\\${escaped}` : escaped;
}

/** Text without these signs has no markup in a cell. */
const INLINE_MARKS = /[\\*_~=`[<&^]/;
const EMPTY_CELL = { before: '| a |\n| - |\n| ', behind: ' |' };
let emptyTable: EditorState | undefined;

/** The text of a cell that plain text fills. */
export function cellText(plain: string, isLiteral: boolean): string {
  if (!isLiteral && !INLINE_MARKS.test(plain)) return plain;
  const { before, behind } = EMPTY_CELL;
  if (emptyTable === undefined) {
    const state = EditorState.create({ doc: before + behind, extensions: [markdownSupport(), typedText] });
    ensureSyntaxTree(state, state.doc.length, Infinity);
    emptyTable = state.update({}).state;
  }
  const { newDoc } = insertPlainText(emptyTable, { from: before.length, to: before.length }, plain, isLiteral);
  return toRead(newDoc.sliceString(before.length, newDoc.length - behind.length));
}
