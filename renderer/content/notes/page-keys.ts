/** Key bindings of the formatted view. They treat the markers at the start of a line as a unit. */
import { forceParsing } from '@codemirror/language';
import {
  EditorSelection,
  EditorState,
  type Extension,
  type Line,
  Prec,
  type StateCommand,
  type TransactionSpec,
} from '@codemirror/state';
import { EditorView, keymap, type KeyBinding } from '@codemirror/view';
import { separatorsForText } from './blank-lines.ts';
import { insertLink, setLines, toggleSpan, toggleTick } from './commands.ts';
import { lineSyntaxOf, type LeadPart } from './line-syntax.ts';
import { continueMarkup, PARSING_MS_MAX, pictureBeside } from './editor-syntax.ts';
import { numbering } from './numbering.ts';
import { typedText } from './typed-text.ts';

/** Backspace at the start of a line's text outdents a nested list item, or else removes the line's marker. */
export const dropMark: StateCommand = ({ state, dispatch }) => {
  const { main } = state.selection;
  if (!main.empty || state.readOnly || state.selection.ranges.length > 1) return false;
  const line = state.doc.lineAt(main.head);
  const { lead, textFrom, lists, block } = lineSyntaxOf(state, line);
  if (main.head !== textFrom || lead.length === 0 || block === 'code') return false;
  if (lists > 1 && outdent({ state, dispatch })) return true;
  const marks = lead.filter(({ kind }) => kind !== 'quote');
  const from = (marks[0] ?? lead.at(-1))?.from ?? line.from;
  const { before, behind } = separatorsForText(state, line, line, state.sliceDoc(line.from, from));
  const changes = [
    { from: line.from, insert: before },
    { from, to: textFrom },
    { from: line.to, insert: behind },
  ];
  dispatch(
    state.update({
      changes,
      selection: { anchor: from + before.length },
      userEvent: 'delete.backward',
      scrollIntoView: true,
    }),
  );
  return true;
};

/** Enter in an empty list item or quote line ends the list or quote. */
export const endBlock: StateCommand = (target) => {
  const { state } = target;
  const line = state.doc.lineAt(state.selection.main.head);
  const { lead, lists, textFrom } = lineSyntaxOf(state, line);
  const isEmpty = lead.length > 0 && state.sliceDoc(textFrom, line.to).trim() === '';
  return isEmpty && lists <= 1 && dropMark(target);
};

/** Deletes a picture as a whole, since part of its Markdown is useless. */
export function dropPicture(side: -1 | 1): StateCommand {
  return ({ state, dispatch }) => {
    const { main } = state.selection;
    const picture = main.empty && !state.readOnly ? pictureBeside(state, main.head, side) : null;
    if (picture === null) return false;
    const userEvent = side === -1 ? 'delete.backward' : 'delete.forward';
    dispatch(state.update({ changes: { from: picture.from, to: picture.to }, userEvent, scrollIntoView: true }));
    return true;
  };
}

/** Delete at the end of a line joins the next line's text and drops its markers. */
const joinNext: StateCommand = ({ state, dispatch }) => {
  const { main } = state.selection;
  const line = state.doc.lineAt(main.head);
  if (!main.empty || state.readOnly || main.head !== line.to || line.number === state.doc.lines) return false;
  const next = lineSyntaxOf(state, state.doc.line(line.number + 1));
  if (next.lead.length === 0 || next.block === 'code') return false;
  dispatch(
    state.update({ changes: { from: line.to, to: next.textFrom }, userEvent: 'delete.forward', scrollIntoView: true }),
  );
  return true;
};

/** Nests a list item and its children under the previous item. */
export const indent: StateCommand = ({ state, dispatch }) => {
  const line = state.doc.lineAt(state.selection.main.head);
  const item = itemOf(state, line);
  const above = item === undefined ? undefined : siblingAbove(state, line, item);
  if (item === undefined || above === undefined || state.readOnly) return item !== undefined;
  const blanks = ' '.repeat(Math.max(0, above.to - above.from - blanksOf(state, item)));
  return shift(
    state,
    dispatch,
    linesOfItem(state, line, item).map((one) => ({ from: one.from + item.from - line.from, insert: blanks })),
  );
};

export const outdent: StateCommand = ({ state, dispatch }) => {
  const line = state.doc.lineAt(state.selection.main.head);
  const item = itemOf(state, line);
  const width = item === undefined ? 0 : blanksOf(state, item);
  if (item === undefined || state.readOnly) return false;
  if (width === 0) return false;
  const parent = parentAbove(state, line, width);
  return shift(
    state,
    dispatch,
    linesOfItem(state, line, item).map((one) => {
      const from = one.from + item.from - line.from;
      const has = /^ */.exec(one.text.slice(from - one.from))?.[0].length ?? 0;
      return { from, to: from + Math.min(has, width - parent) };
    }),
  );
};

function shift(
  state: EditorState,
  dispatch: (tr: ReturnType<EditorState['update']>) => void,
  changes: NonNullable<TransactionSpec['changes']>,
): boolean {
  dispatch(state.update({ changes, userEvent: 'input.indent', scrollIntoView: true }));
  return true;
}

function itemOf(state: EditorState, line: Line): LeadPart | undefined {
  const look = lineSyntaxOf(state, line);
  return look.lead.find(({ kind }) => kind === 'bullet' || kind === 'number');
}

function blanksOf(state: EditorState, { from, to }: LeadPart): number {
  return /^\s*/.exec(state.sliceDoc(from, to))?.[0].length ?? 0;
}

/** The previous list item with the same indentation. */
function siblingAbove(state: EditorState, line: Line, item: LeadPart): LeadPart | undefined {
  const width = blanksOf(state, item);
  for (let number = line.number - 1; number >= 1; number -= 1) {
    const above = itemOf(state, state.doc.line(number));
    if (above !== undefined && blanksOf(state, above) <= width)
      return blanksOf(state, above) === width ? above : undefined;
    if (above === undefined && /^\S/.test(state.doc.line(number).text)) return undefined;
  }
  return undefined;
}

/** The indentation of the parent list item. */
function parentAbove(state: EditorState, line: Line, width: number): number {
  for (let number = line.number - 1; number >= 1; number -= 1) {
    const above = itemOf(state, state.doc.line(number));
    if (above !== undefined && blanksOf(state, above) < width) return blanksOf(state, above);
  }
  return 0;
}

/** The line of a list item, and the following lines that are indented further. */
function linesOfItem(state: EditorState, line: Line, item: LeadPart): readonly Line[] {
  const lines = [line];
  const width = blanksOf(state, item);
  for (let number = line.number + 1; number <= state.doc.lines; number += 1) {
    const next = state.doc.line(number);
    const blanks = /^ */.exec(next.text.slice(item.from - line.from))?.[0].length ?? 0;
    if (next.text.trim() === '' || blanks <= width) break;
    lines.push(next);
  }
  return lines;
}

/**
 * Tab inserts a tab within text. It does nothing at the start of a paragraph, where indenting would create a code
 * block.
 */
const tab: StateCommand = ({ state, dispatch }) => {
  const { main } = state.selection;
  const line = state.doc.lineAt(main.from);
  const { block, textFrom } = lineSyntaxOf(state, line);
  if (block === 'code' || state.readOnly) return false;
  if (main.empty && main.head > textFrom)
    dispatch(state.update(state.replaceSelection('\t'), { userEvent: 'input.type', scrollIntoView: true }));
  return true;
};

/** ArrowLeft skips the hidden markers and goes to the previous line, so that the key does not seem stuck. */
const left: StateCommand = ({ state, dispatch }) => {
  const { main } = state.selection;
  const line = state.doc.lineAt(main.head);
  const { lead, textFrom } = lineSyntaxOf(state, line);
  if (!main.empty || lead.length === 0 || main.head !== textFrom || line.number === 1) return false;
  dispatch(state.update({ selection: { anchor: line.from - 1 }, userEvent: 'select', scrollIntoView: true }));
  return true;
};

/** Home goes to the start of the text. Pressed again, it goes before the markers and reveals them. */
const home: StateCommand = ({ state, dispatch }) => {
  const { main } = state.selection;
  const line = state.doc.lineAt(main.head);
  const { lead, textFrom } = lineSyntaxOf(state, line);
  if (lead.length === 0 || !main.empty) return false;
  dispatch(
    state.update({
      selection: { anchor: main.head === textFrom ? line.from : textFrom },
      userEvent: 'select.home',
      scrollIntoView: true,
    }),
  );
  return true;
};

/** Moves a cursor that enters the markers, by a click or from another line, to the start of the text. */
const intoWords = EditorState.transactionFilter.of((transaction) => {
  const { selection, startState: state } = transaction;
  if (
    selection === undefined ||
    transaction.docChanged ||
    transaction.isUserEvent('select.home') ||
    !selection.main.empty ||
    selection.ranges.length > 1
  )
    return transaction;
  const { head } = selection.main;
  const line = state.doc.lineAt(head);
  const before = state.selection.main.head;
  const { lead, textFrom } = lineSyntaxOf(state, line);
  const isWithin = before >= line.from && before <= textFrom && !transaction.isUserEvent('select.pointer');
  return lead.length === 0 || head >= textFrom || isWithin
    ? transaction
    : [transaction, { selection: EditorSelection.cursor(textFrom), sequential: true }];
});

const KEYS_OF_LINES: ReadonlySet<string> = new Set(['Enter', 'Backspace', 'Delete', 'Tab', 'ArrowLeft', 'Home']);

/**
 * Parses up to the current line before a key that depends on its syntax. On a busy computer the parser lags behind, and
 * a list item would be treated as plain text.
 */
const readFirst = Prec.highest(
  EditorView.domEventHandlers({
    keydown({ key, isComposing }, view) {
      if (!isComposing && KEYS_OF_LINES.has(key))
        forceParsing(view, view.state.doc.lineAt(view.state.selection.main.head).to, PARSING_MS_MAX);
    },
  }),
);

/** The shortcuts that also work in a table's cell. */
export const spanKeys: readonly { readonly key: string; readonly run: StateCommand }[] = [
  { key: 'Mod-b', run: toggleSpan('strong') },
  { key: 'Mod-i', run: toggleSpan('emphasis') },
  { key: 'Mod-Shift-x', run: toggleSpan('gone') },
  { key: 'Mod-Shift-k', run: insertLink },
];

const bindings: readonly KeyBinding[] = [
  { key: 'Enter', run: endBlock },
  { key: 'Enter', run: continueMarkup },
  { key: 'Backspace', run: dropMark },
  { key: 'Backspace', run: dropPicture(-1) },
  { key: 'Delete', run: joinNext },
  { key: 'Delete', run: dropPicture(1) },
  { key: 'Tab', run: indent, shift: outdent },
  { key: 'Tab', run: tab },
  { key: 'ArrowLeft', run: left },
  { key: 'Home', run: home },
  ...spanKeys.map((binding) => ({ ...binding, preventDefault: true })),
  { key: 'Mod-Alt-0', run: setLines('text') },
  { key: 'Mod-Alt-1', run: setLines('h1') },
  { key: 'Mod-Alt-2', run: setLines('h2') },
  { key: 'Mod-Alt-3', run: setLines('h3') },
  { key: 'Mod-Shift-7', run: setLines('number') },
  { key: 'Mod-Shift-8', run: setLines('bullet') },
  { key: 'Mod-Shift-9', run: setLines('tick') },
  { key: 'Mod-Enter', run: toggleTick() },
];

/**
 * Typing `---` directly below text inserts a blank line first, so that it makes a rule and not a heading. Code and HTML
 * blocks are exempt.
 */
export function typedRule(state: EditorState, from: number, to: number, text: string): TransactionSpec | null {
  const line = state.doc.lineAt(from);
  const isThird = text === '-' && /^\\?--$/.test(line.text) && from === line.to && to === from && line.number > 1;
  if (!isThird || state.doc.line(line.number - 1).text.trim() === '') return null;
  const { block } = lineSyntaxOf(state, line);
  if (block === 'code' || block === 'markup') return null;
  return {
    changes: { from: line.from, to, insert: '\n---' },
    selection: { anchor: line.from + 4 },
    userEvent: 'input.type',
    scrollIntoView: true,
  };
}

/** A space after `[]`, `[ ]` or `[x]` at the start of a paragraph or a list item makes a checkbox. */
export function typedTick(state: EditorState, from: number, to: number, text: string): TransactionSpec | null {
  if (text !== ' ' || state.sliceDoc(from - 1, to) !== ']') return null;
  const { block, lead, textFrom } = lineSyntaxOf(state, state.doc.lineAt(from));
  const [, mark] = /^\[([ x]?)\]$/.exec(state.sliceDoc(textFrom, from)) ?? [];
  if (mark === undefined || block !== 'text' || lead.some(({ kind }) => kind === 'tick')) return null;
  const insert = `${itemOf(state, state.doc.lineAt(from)) === undefined ? '- ' : ''}[${mark || ' '}] `;
  return {
    changes: { from: textFrom, to, insert },
    selection: { anchor: textFrom + insert.length },
    userEvent: 'input.format',
  };
}

const shorthands = EditorView.inputHandler.of((view, from, to, text) => {
  const written = typedRule(view.state, from, to, text) ?? typedTick(view.state, from, to, text);
  if (written !== null) view.dispatch(written);
  return written !== null;
});

export const pageKeys: Extension = [readFirst, keymap.of(bindings), intoWords, shorthands, typedText, numbering];
