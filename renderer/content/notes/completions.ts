/** Autocompletion in notes: link targets after `[[`, tags after `#`, and block types after `/`. */
import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
} from '@codemirror/autocomplete';
import { Prec, StateEffect, StateField, type EditorState, type Extension } from '@codemirror/state';
import { keymap, type Command } from '@codemirror/view';
import type { KeyName } from '../../../main/contract/index.ts';
import { visible } from '../../../main/shared/visible.ts';
import { completeTag } from '../tags/note-tags.ts';
import { insertCode, insertTable, setLines } from './commands.ts';
import { lineSyntaxOf } from './line-syntax.ts';
import { linkTo, titleOf } from '../../../main/shared/links/targets.ts';
import { t } from './messages.ts';
import { asLinked, folderName } from '../../client/folder-names.ts';

export interface CompletionParts {
  readonly note: KeyName;
  readonly notesFor: (typed: string) => Promise<readonly KeyName[]>;
}

const BLOCKS = [
  { label: 'heading1', detail: 'heading1Detail', run: setLines('h1') },
  { label: 'heading2', detail: 'heading2Detail', run: setLines('h2') },
  { label: 'heading3', detail: 'heading3Detail', run: setLines('h3') },
  { label: 'list', detail: 'listDetail', run: setLines('bullet') },
  { label: 'numberedList', detail: 'numberedListDetail', run: setLines('number') },
  { label: 'taskList', detail: 'taskListDetail', run: setLines('tick') },
  { label: 'quote', detail: null, run: setLines('quote') },
  { label: 'table', detail: 'tableDetail', run: insertTable },
  { label: 'code', detail: 'codeDetail', run: insertCode },
] as const;

/** The names that select a block: in the current language first, then in English. */
function namesOf({ label }: (typeof BLOCKS)[number]): readonly string[] {
  return [...new Set([t(label), t.english[label]])];
}

export function completions({ note, notesFor }: CompletionParts): Extension {
  const links = async (context: CompletionContext): Promise<CompletionResult | null> => {
    const found = context.matchBefore(/\[\[[^[\]\n|]{0,200}$/);
    if (found === null) return null;
    const typed = found.text.slice(2);
    const behind = context.state.sliceDoc(context.pos, context.pos + 2);
    const names = await notesFor(typed);
    const isNew =
      typed.trim() !== '' && !names.some(({ key }) => titleOf(key).toLowerCase() === typed.trim().toLowerCase());
    const options = [
      ...names.map((name) =>
        offer(visible(titleOf(name.key)), placeOf(name, note), linkTo(asLinked(name, note.bucket), note)),
      ),
      ...(isNew ? [offer(t('newNote', { name: visible(typed.trim()) }), '', `[[${typed.trim()}]]`)] : []),
    ];
    return { from: found.from, to: context.pos + (behind === ']]' ? 2 : 0), options, filter: false };
  };
  return [
    justTyped,
    // Must run before the completion list's own Escape binding.
    Prec.highest(keymap.of([{ key: 'Escape', run: dismissSlashCommand }])),
    autocompletion({ override: [links, blocks, completeTag], icons: false }),
    Prec.high(keymap.of([{ key: 'Enter', run: runSlashCommand }])),
  ];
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
    return before >= 0 && changes.mapPos(before, 1) === head ? head : -1;
  },
});

/** Escape keeps a slash command as plain text. Returns false, so that the key also closes the completion list. */
export const dismissSlashCommand: Command = (view) => {
  if (view.state.field(justTyped, false) !== -1) view.dispatch({ effects: wordsKept.of(null) });
  return false;
};

function offer(label: string, detail: string, link: string): Completion {
  return { label, ...(detail !== '' && { detail }), apply: link };
}

/** The folder path of a note, prefixed with its bucket if that differs from the current note's. */
function placeOf({ bucket, key }: KeyName, note: KeyName): string {
  const folder = key.slice(0, key.lastIndexOf('/') + 1);
  return visible((bucket === note.bucket ? '' : `${folderName(bucket)}/`) + folder);
}

/** Runs a slash command on Enter, even if it was typed before the completion list could open. */
export const runSlashCommand: Command = (view) => {
  const { main } = view.state.selection;
  const asked = slashCommandAt(view.state, main.head);
  if (asked === undefined || !main.empty || main.head !== asked.to || view.state.field(justTyped, false) !== main.head)
    return false;
  const words = `${asked.words.trim().toLowerCase()} `;
  const found = BLOCKS.find((block) => namesOf(block).some((name) => `${name.toLowerCase()} `.startsWith(words)));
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
  return /^\/[\p{L}\d ]{0,20}$/u.test(typed) && block === 'text'
    ? { from: textFrom, to: line.to, words: typed.slice(1) }
    : undefined;
}

function blocks(context: CompletionContext): CompletionResult | null {
  const asked = slashCommandAt(context.state, context.pos);
  if (asked === undefined) return null;
  const textFrom = asked.from;
  return {
    from: textFrom + 1,
    options: BLOCKS.map((block): Completion => ({
      label: namesOf(block).join(' '),
      displayLabel: t(block.label),
      ...(block.detail !== null && { detail: t(block.detail) }),
      apply(view, _completion, _from, to) {
        view.dispatch({ changes: { from: textFrom, to }, userEvent: 'input.complete' });
        block.run(view);
      },
    })),
    // CodeMirror matches against `label`; only the part that is displayed can be highlighted.
    getMatch: ({ displayLabel = '' }, matched = []) =>
      matched.every((at) => at <= displayLabel.length) ? matched : [],
    validFor: /^[\p{L}\d ]*$/u,
  };
}
