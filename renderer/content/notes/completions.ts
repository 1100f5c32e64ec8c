/** Autocompletion in notes: links after `[[`, views after `![[`, tags after `#`, people after `@`, and blocks after `/`. */
import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
} from '@codemirror/autocomplete';
import { Prec, type Extension } from '@codemirror/state';
import { keymap } from '@codemirror/view';
import type { KeyName } from '../../../main/contract/index.ts';
import { visible } from '../../../main/shared/visible.ts';
import { withoutKeyMarks } from '../../../main/shared/meaning/rows.ts';
import { offerMentions } from '../../../main/shared/people/mentions.ts';
import { completeTag } from '../tags/note-tags.ts';
import { completeSlashCommand, dismissSlashCommand, justTyped, runSlashCommand } from './slash-commands.ts';
import { viewLink, viewSource, type LabelledView } from './view-links.ts';
import { linkTo, titleOf } from '../../../main/shared/links/targets.ts';
import { t } from './messages.ts';
import { asLinked, folderName } from '../../client/folder-names.ts';

export interface LinkSuggestions {
  readonly notes: readonly (KeyName & { readonly title?: string | undefined })[];
  /** Why notes may be missing, or empty. */
  readonly notice: string;
}

export interface CompletionParts {
  readonly note: KeyName;
  readonly people: () => readonly string[];
  readonly notesFor: (typed: string) => Promise<LinkSuggestions>;
}

export function completions({ note, notesFor, people }: CompletionParts): Extension {
  /** The views are listed once for each `![[`, not for each keystroke after it. */
  let listed: Promise<readonly LabelledView[]> | undefined;
  const viewsFor = async (typed: string): Promise<readonly LabelledView[]> => {
    if (typed === '' || listed === undefined)
      listed = viewSource()
        .then((views) => views.list())
        .catch(() => []);
    return (await listed).filter(({ label }) => label.toLowerCase().includes(typed.trim().toLowerCase()));
  };
  const links = async (context: CompletionContext): Promise<CompletionResult | null> => {
    const found = context.matchBefore(/\[\[[^[\]\n|]{0,200}$/);
    if (found === null) return null;
    const typed = found.text.slice(2);
    const behind = context.state.sliceDoc(context.pos, context.pos + 2);
    const isEmbed = context.state.sliceDoc(found.from - 1, found.from) === '!';
    const [{ notes: names, notice }, views] = await Promise.all([notesFor(typed), isEmbed ? viewsFor(typed) : []]);
    const isNew =
      typed.trim() !== '' &&
      !names.some(({ key, title = titleOf(key) }) => title.toLowerCase() === typed.trim().toLowerCase());
    // After a view that fills its line, typing continues on the next line.
    const ending = context.state.doc.lineAt(context.pos).text === `!${found.text}` ? '\n' : '';
    const options = [
      ...views.map((view) => offer(visible(view.label), t('view'), viewLink(view).slice('!'.length) + ending)),
      ...names.map((name) =>
        offer(
          visible(name.title ?? titleOf(name.key)),
          placeOf(name, note),
          linkTo(asLinked(name, note.bucket), note, name.title === titleOf(name.key) ? '' : name.title),
        ),
      ),
      ...(isNew ? [offer(t('newNote', { name: visible(typed.trim()) }), '', `[[${typed.trim()}]]`)] : []),
    ].map((option) => (notice === '' ? option : { ...option, section: notice }));
    return { from: found.from, to: context.pos + (behind === ']]' ? 2 : 0), options, filter: false };
  };
  const mentions = ({ state, pos }: CompletionContext): CompletionResult | null => {
    const { from } = state.doc.lineAt(pos);
    const found = offerMentions(state.sliceDoc(from, pos), people());
    const options = found?.names.map((name) => offer(visible(name), '', `@${name} `)) ?? [];
    return found && { from: from + found.from, options, filter: false };
  };
  return [
    justTyped,
    // Must run before the completion list's own Escape binding.
    Prec.highest(keymap.of([{ key: 'Escape', run: dismissSlashCommand }])),
    autocompletion({ override: [links, mentions, completeSlashCommand, completeTag], icons: false }),
    Prec.high(keymap.of([{ key: 'Enter', run: runSlashCommand }])),
  ];
}

function offer(label: string, detail: string, link: string): Completion {
  return { label, ...(detail !== '' && { detail }), apply: link };
}

/** The folder path of a note, prefixed with its bucket if that differs from the current note's. */
function placeOf({ bucket, key }: KeyName, note: KeyName): string {
  const folder = key.slice(0, key.lastIndexOf('/') + 1);
  return visible((bucket === note.bucket ? '' : `${folderName(bucket)}/`) + withoutKeyMarks(folder));
}
