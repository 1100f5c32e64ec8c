/** The commands that `/` offers on an empty line of a note. */
import { startCompletion, type CompletionContext, type CompletionResult } from '@codemirror/autocomplete';
import { StateEffect, StateField, Transaction, type EditorState } from '@codemirror/state';
import type { Command, EditorView } from '@codemirror/view';
import { today } from '../forms/today.ts';
import { chosenFiles } from './attaching.ts';
import { insertCode, insertTable, setLines } from './commands.ts';
import { lineSyntaxOf } from './line-syntax.ts';
import { t } from './messages.ts';

const BLOCKS = [
  { label: 'heading1', run: setLines('h1') },
  { label: 'heading2', run: setLines('h2') },
  { label: 'heading3', run: setLines('h3') },
  { label: 'list', run: setLines('bullet') },
  { label: 'numberedList', run: setLines('number') },
  { label: 'taskList', run: setLines('tick') },
  { label: 'picture', run: chooseFiles },
  { label: 'table', run: insertTable },
  { label: 'view', run: beginLink('![[') },
  { label: 'link', run: beginLink('[[') },
  { label: 'quote', run: setLines('quote') },
  { label: 'callout', run: insertBlock('> [!note] ') },
  { label: 'divider', run: insertBlock('---\n') },
  { label: 'code', run: insertCode },
  { label: 'date', run: insertDate },
] as const;

type Block = (typeof BLOCKS)[number];

/** Finds blocks by the start of their label, and then of their other names. English names work in every language. */
function blocksCalled(start: string): readonly Block[] {
  const matches = (name: string): boolean => `${name.toLowerCase()} `.startsWith(start.toLowerCase());
  const byLabel = BLOCKS.filter(({ label }) => [t(label), t.english[label]].some(matches));
  const byName = BLOCKS.filter(({ label }) =>
    [t(`names_${label}`), t.english[`names_${label}`]].flatMap((names) => names.split(', ')).some(matches),
  );
  return [...new Set([...byLabel, ...byName])];
}

export function completeSlashCommand(context: CompletionContext): CompletionResult | null {
  const asked = slashCommandAt(context.state, context.pos);
  if (asked === undefined) return null;
  return {
    from: asked.from,
    options: blocksCalled(asked.words).map(({ label, run }) => ({
      label: t(label),
      apply(view, _completion, from, to) {
        view.dispatch({ changes: { from, to }, userEvent: 'input.complete' });
        run(view);
      },
    })),
    filter: false,
    update: (_current, _from, _to, next) => completeSlashCommand(next),
  };
}

const wordsKept = StateEffect.define();

/**
 * The end of the latest typed input, or -1 once the cursor has moved away. Only newly typed text can be a slash
 * command.
 */
export const justTyped = StateField.define<number>({
  create: () => -1,
  update(before, transaction) {
    const { docChanged, changes, newSelection } = transaction;
    const { head } = newSelection.main;
    if (transaction.effects.some((effect) => effect.is(wordsKept))) return -1;
    if (docChanged && (transaction.isUserEvent('input.type') || (before >= 0 && transaction.isUserEvent('delete'))))
      return head;
    const side = transaction.annotation(Transaction.remote) === true ? -1 : 1;
    return before >= 0 && changes.mapPos(before, side) === head ? head : -1;
  },
});

/** Escape keeps a slash command as plain text. Returns false, so that the key also closes the completion list. */
export const dismissSlashCommand: Command = (view) => {
  if (view.state.field(justTyped, false) !== -1) view.dispatch({ effects: wordsKept.of(null) });
  return false;
};

/** Runs a slash command on Enter, even if it was typed before the completion list could open. */
export const runSlashCommand: Command = (view) => {
  const { main } = view.state.selection;
  const asked = slashCommandAt(view.state, main.head);
  if (asked === undefined || !main.empty || main.head !== asked.to || view.state.field(justTyped, false) !== main.head)
    return false;
  const [found] = blocksCalled(`${asked.words.trim()} `);
  if (found === undefined) return false;
  view.dispatch({ changes: asked, userEvent: 'input.complete' });
  return found.run(view);
};

/** Finds a slash command. It must be the only text on its line. */
function slashCommandAt(
  state: EditorState,
  pos: number,
): { readonly from: number; readonly to: number; readonly words: string } | undefined {
  const line = state.doc.lineAt(pos);
  const { textFrom, block } = lineSyntaxOf(state, line);
  const typed = state.sliceDoc(textFrom, line.to);
  return /^\/[\p{L}\d -]{0,24}$/u.test(typed) && block === 'text'
    ? { from: textFrom, to: line.to, words: typed.slice(1) }
    : undefined;
}

function insert(view: EditorView, text: string): boolean {
  view.dispatch(
    view.state.update(view.state.replaceSelection(text), { userEvent: 'input.format', scrollIntoView: true }),
  );
  return true;
}

/** A blank line keeps the block from continuing or underlining the text above it. */
function insertBlock(text: string): Command {
  return (view) => {
    const { doc, selection } = view.state;
    const line = doc.lineAt(selection.main.head);
    const isBelowText = line.number > 1 && doc.line(line.number - 1).text.trim() !== '';
    return insert(view, (isBelowText || line.length > 0 ? '\n' : '') + text);
  };
}

function beginLink(opening: string): Command {
  return (view) => {
    insert(view, opening);
    startCompletion(view);
    return true;
  };
}

function insertDate(view: EditorView): boolean {
  return insert(view, today());
}

function chooseFiles(view: EditorView): boolean {
  const input = Object.assign(document.createElement('input'), { type: 'file', multiple: true, hidden: true });
  input.addEventListener('change', () => view.dispatch({ effects: chosenFiles.of([...(input.files ?? [])]) }));
  for (const type of ['change', 'cancel']) input.addEventListener(type, () => input.remove());
  // A detached input can be garbage-collected while its dialog is open.
  document.body.append(input);
  input.click();
  return true;
}
