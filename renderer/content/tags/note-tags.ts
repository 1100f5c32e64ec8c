/** Tags in the formatted view of a note: opening them, and completing them while typing. */
import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { syntaxTree } from '@codemirror/language';
import { Facet, Prec, type EditorState, type Extension } from '@codemirror/state';
import { keymap, ViewPlugin, type EditorView } from '@codemirror/view';
import type { TagCount, Unindexed } from '../../../main/contract/index.ts';
import { visible } from '../../../main/shared/visible.ts';
import { unindexedText } from '../../client/folder-names.ts';
import { t } from './messages.ts';

interface KnownTags extends Unindexed {
  readonly tags: readonly TagCount[];
  readonly partial?: boolean;
  /** The team's folders, if known. */
  readonly buckets?: readonly string[] | null;
}

export interface TagParts {
  readonly allTags: () => Promise<KnownTags>;
  /** @param tag Without `#`. */
  readonly onTag: (tag: string) => void;
}

const OFFERED_MAX = 12;
const tagSource = Facet.define<TagParts['allTags']>();

export function noteTags({ allTags, onTag }: TagParts): Extension {
  const openAtCursor = ({ state }: EditorView): boolean => {
    const { head } = state.selection.main;
    const found = tagAt(state, head, -1) ?? tagAt(state, head, 1);
    if (found !== undefined) onTag(found.tag);
    return found !== undefined;
  };
  return [tagSource.of(allTags), clicks(onTag), Prec.high(keymap.of([{ key: 'Alt-Enter', run: openAtCursor }]))];
}

/** Listens in the capture phase, because CodeMirror's own handlers do not see events in tables. */
function clicks(onTag: TagParts['onTag']): Extension {
  return ViewPlugin.define((view) => {
    const end = new AbortController();
    let pressed: string | undefined;
    const onMouse = (event: MouseEvent): void => {
      if (event.type === 'mousedown') pressed = tagUnder(event, view);
      if (pressed === undefined) return;
      event.preventDefault();
      event.stopPropagation();
      if (event.type === 'click' && pressed === tagUnder(event, view)) onTag(pressed);
    };
    for (const type of ['mousedown', 'click'] as const)
      view.contentDOM.addEventListener(type, onMouse, { capture: true, signal: end.signal });
    return { destroy: () => end.abort() };
  });
}

/** A click in the tag that holds the cursor only moves the cursor. */
function tagUnder({ button, shiftKey, target }: MouseEvent, view: EditorView): string | undefined {
  const element =
    button === 0 && !shiftKey && target instanceof Element ? target.closest<HTMLElement>('.cm-tag') : null;
  if (element === null) return undefined;
  const found = tagAt(view.state, view.posAtDOM(element), 1);
  const { head } = view.state.selection.main;
  return view.hasFocus && found !== undefined && head >= found.from && head <= found.to
    ? undefined
    : element.dataset['tag'];
}

/** Offers the tags that continue the typed one, most used first. */
export async function completeTag(context: CompletionContext): Promise<CompletionResult | null> {
  const [allTags] = context.state.facet(tagSource);
  if (allTags === undefined || tagAt(context.state, context.pos, -1)?.to !== context.pos) return null;
  const known = await allTags().catch(() => null);
  return known && offers({ ...known, tags: known.tags.toSorted((a, b) => b.count - a.count) }, context);
}

function offers(known: KnownTags, { state, pos }: CompletionContext): CompletionResult | null {
  const found = tagAt(state, pos, -1);
  if (found?.to !== pos) return null;
  const typed = found.tag.toLowerCase();
  const matching = known.tags.filter(({ tag }) => tag.toLowerCase().startsWith(typed));
  // After a whole tag, Enter starts a new line and does not pick a longer tag.
  if (matching.length === 0 || matching.some(({ tag }) => tag.toLowerCase() === typed)) return null;
  const section = known.partial === true ? t('suggestionsPartial') : unindexedText(known.unindexed, known.buckets);
  return {
    from: found.from,
    options: matching
      .slice(0, OFFERED_MAX)
      .map(({ tag }) => ({ label: `#${visible(tag)}`, apply: `#${tag}`, ...(section !== '' && { section }) })),
    filter: false,
    // Keeps the list from the first letter, because autosave adds the half-typed tag to the index.
    update: (_result, _from, _to, context) => offers(known, context),
  };
}

function tagAt(
  state: EditorState,
  pos: number,
  side: -1 | 1,
): { readonly from: number; readonly to: number; readonly tag: string } | undefined {
  const { name, from, to } = syntaxTree(state).resolveInner(pos, side);
  return name === 'Tag' ? { from, to, tag: state.sliceDoc(from + 1, to) } : undefined;
}
