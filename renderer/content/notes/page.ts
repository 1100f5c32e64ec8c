/** The CodeMirror extension for the formatted view of notes. */
import { syntaxTree } from '@codemirror/language';
import { Prec, type Extension } from '@codemirror/state';
import { EditorView, keymap, ViewPlugin, type Command, type DecorationSet, type ViewUpdate } from '@codemirror/view';
import { visibleText } from '../../../main/shared/visible.ts';
import { hidesMarkup, revealedRanges } from './hides-markup.ts';
import { attaching, type Attach } from './attaching.ts';
import { formatsAt, toggleTick, type Formats } from './commands.ts';
import { type FoundLink } from '../../../main/shared/links/link-at.ts';
import type { DrawParts } from './draw.ts';
import { isWritingIn, pageDecorations } from './marks.ts';
import { completions, type CompletionParts } from './completions.ts';
import { pageKeys } from './page-keys.ts';
import { pageTheme } from './page-theme.ts';
import { copying, pasting, type CopiedPictures } from './pasting.ts';
import { CELL_SCOPE } from './table-cell.ts';
import { tables } from './tables.ts';
import { shownTarget, type WrittenTarget } from '../../../main/shared/links/targets.ts';
import { linkAt, pictureBeside } from './editor-syntax.ts';

export { carrying } from './carrying.ts';

export interface PageParts extends CompletionParts {
  readonly onFormats: (formats: Formats) => void;
  readonly onFollow: (target: WrittenTarget) => void;
  readonly picture: DrawParts['picture'];
  readonly pictures: CopiedPictures;
  /** Whether pasted text was copied in another team. */
  readonly isForeign: (data: DataTransfer | null) => boolean;
  /** Uploads attached files. */
  readonly attach: Attach;
  /** Shows a notice about pasted content. */
  readonly tell: (words: string) => void;
}

export function notePage({ onFormats, onFollow, picture, attach, tell, ...parts }: PageParts): Extension {
  const link: DrawParts['link'] = (element, target) => {
    element.className = 'note-link note-link-closed';
    element.title = visibleText(shownTarget(target));
    element.addEventListener('click', () => onFollow(target));
  };
  return [
    tables({ link, picture }),
    pageKeys,
    EditorView.perLineTextDirection.of(true),
    Prec.high(keymap.of([{ key: 'Alt-Enter', run: openLink(onFollow), scope: ['editor', CELL_SCOPE].join(' ') }])),
    pageTheme,
    marks(picture),
    attaching(attach),
    copying(parts.pictures, tell),
    pasting(attach, tell, parts.isForeign),
    completions(parts),
    hidesMarkup.of(true),
    EditorView.contentAttributes.of({ spellcheck: 'true', autocorrect: 'on', autocapitalize: 'sentences' }),
    EditorView.updateListener.of(({ state, selectionSet, docChanged }) => {
      if (selectionSet || docChanged) onFormats(formatsAt(state));
    }),
    following(onFollow),
  ];
}

const marks = (picture: PageParts['picture']): Extension =>
  ViewPlugin.fromClass(
    class {
      decorations: DecorationSet;

      constructor(view: EditorView) {
        this.decorations = decorationsOf(view, picture);
      }

      update(update: ViewUpdate): void {
        const isOther = update.docChanged || update.viewportChanged || update.selectionSet || update.focusChanged;
        if (
          isOther ||
          update.startState.readOnly !== update.state.readOnly ||
          update.startState.facet(revealedRanges) !== update.state.facet(revealedRanges) ||
          syntaxTree(update.startState) !== syntaxTree(update.state)
        ) {
          this.decorations = decorationsOf(update.view, picture);
        }
      }
    },
    { decorations: (plugin) => plugin.decorations },
  );

function decorationsOf({ state, viewport, hasFocus }: EditorView, picture: PageParts['picture']): DecorationSet {
  return pageDecorations({
    state,
    from: viewport.from,
    to: viewport.to,
    hasFocus: hasFocus && state.facet(EditorView.editable),
    picture,
  });
}

/** Opens the link or embed at the cursor, for keyboard users. */
function openLink(onFollow: PageParts['onFollow']): Command {
  return ({ state }) => {
    const { head } = state.selection.main;
    const link = linkAt(state, head) ?? pictureBeside(state, head, -1) ?? pictureBeside(state, head, 1);
    if (link !== null) onFollow(link);
    return link !== null;
  };
}

/** A click toggles a checkbox or opens a link, unless the cursor is already in that link. */
function following(onFollow: PageParts['onFollow']): Extension {
  const linkUnder = (event: MouseEvent, view: EditorView): FoundLink | null => {
    const isLink =
      event.button === 0 &&
      !event.shiftKey &&
      event.target instanceof Element &&
      event.target.closest('.note-link-closed') !== null;
    if (!isLink) return null;
    const at = view.posAtDOM(event.target);
    const link = linkAt(view.state, at);
    const isWriting = view.hasFocus && view.state.facet(EditorView.editable);
    return link === null || (isWriting && isWritingIn(view.state.selection, link.from, link.to)) ? null : link;
  };
  return EditorView.domEventHandlers({
    mousedown(event, view) {
      if (!isTick(event.target) && linkUnder(event, view) === null) return false;
      event.preventDefault();
      return true;
    },
    click(event, view) {
      if (isTick(event.target)) {
        // Only the text determines the state of the checkbox.
        event.preventDefault();
        return toggleTick(view.posAtDOM(event.target))(view);
      }
      const link = linkUnder(event, view);
      if (link !== null) onFollow(link);
      return link !== null;
    },
  });
}

/** Includes the padding around the checkbox, which makes a larger touch target. */
function isTick(target: EventTarget | null): target is HTMLElement {
  return target instanceof HTMLElement && target.closest('.note-tick') !== null;
}
