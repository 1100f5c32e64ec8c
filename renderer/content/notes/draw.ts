/**
 * Renders the tree of a note as DOM elements. They are created by tag name, so note content is never parsed as HTML.
 */
import type { Piece } from './pieces.ts';
import type { WrittenTarget } from '../../../main/shared/links/targets.ts';
import { t } from './messages.ts';

/** Block elements, which take their text direction from their content. */
const WRITTEN = new Set(['p', 'li', 'td', 'th', 'h1', 'h2', 'h3', 'h4', 'h5', 'h6', 'blockquote']);

export interface DrawParts {
  /** Makes an element link to its target, or leaves it as plain text. */
  readonly link: (element: HTMLAnchorElement, target: WrittenTarget) => void;
  /** Returns `null` to show the alt text instead. */
  readonly picture: (target: WrittenTarget, words: string) => HTMLElement | null;
}

export function draw(pieces: readonly (Piece | string)[], parts: DrawParts): readonly (HTMLElement | string)[] {
  return pieces.map((piece) => (typeof piece === 'string' ? piece : elementOf(piece, parts)));
}

/** Falls back to the alternative text if the picture cannot be shown. */
function pictureOf({ target, in: [text] }: Piece, parts: DrawParts): HTMLElement {
  const alt = String(text ?? '');
  return (
    (target === undefined ? null : parts.picture(target, alt)) ??
    Object.assign(document.createElement('span'), { textContent: alt || (target?.target ?? '') })
  );
}

function elementOf(piece: Piece, parts: DrawParts): HTMLElement {
  const { tag, target, align, start, marker, isDone, tone, hashtag, change } = piece;
  if (tag === 'img') return pictureOf(piece, parts);
  const element = document.createElement(tag);
  element.append(...draw(piece.in, parts));
  if (WRITTEN.has(tag)) setAutoDirection(element);
  if (element instanceof HTMLAnchorElement && target !== undefined) parts.link(element, target);
  if (element instanceof HTMLOListElement && start !== undefined) element.start = start;
  if (element instanceof HTMLLIElement && marker !== undefined) setMarker(element, marker);
  if (align !== undefined && align !== null) element.style.textAlign = align;
  if (tone !== undefined) element.dataset['tone'] = tone;
  if (hashtag !== undefined) {
    element.className = 'cm-tag';
    element.dataset['tag'] = hashtag;
  }
  if (isDone !== undefined) {
    element.dataset['done'] = String(isDone);
    element.prepend(isDone ? '☑ ' : '☐ ');
  }
  if (change !== undefined) {
    element.dataset['change'] = change;
    // Label changed blocks for screen readers. Inline changes already use `del` and `ins`.
    if (WRITTEN.has(tag) || tag === 'pre')
      element.prepend(
        Object.assign(document.createElement('span'), {
          className: 'visually-hidden',
          // Otherwise the label would set the direction of its block.
          dir: 'auto',
          textContent: `${t(change === 'gone' ? 'removed' : 'added')} `,
        }),
      );
  }
  return element;
}

/** A browser would count on from the first item, and write `03)` as `3.`. */
function setMarker(item: HTMLLIElement, marker: string): void {
  item.value = Number.parseInt(marker, 10);
  if (marker !== `${item.value}.`) item.style.listStyleType = `"${marker} "`;
}

/** `dir=auto` skips children that have their own direction, so a quote or an item takes over that of its first block. */
function setAutoDirection(element: HTMLElement): void {
  if (element.firstChild instanceof HTMLElement) element.firstChild.removeAttribute('dir');
  element.dir = 'auto';
}
