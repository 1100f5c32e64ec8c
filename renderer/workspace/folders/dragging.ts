/** Drag and drop of notes and folders onto a folder. */
import type { Attachment } from 'svelte/attachments';
import type { KeyName } from '../../../main/contract/index.ts';
import { isSameKey } from '../../../main/shared/same-key.ts';
import { newWriteId } from '../../../main/shared/write-id.ts';
import { canMoveInto, movableContains, type Movable } from '../../context/movable.ts';
import type { Moves } from '../../context/moves.svelte.ts';
import { notify } from '../../ui/feedback/notices.ts';
import { t as menuText } from '../menus/messages.ts';
import { t } from './messages.ts';

/** A drag's data cannot be read before the drop, so a unique data type identifies the drag that carries these items. */
let dragged:
  | { readonly type: string; readonly items: readonly Movable[]; readonly refusal: string | undefined }
  | undefined;

/** @param refusal Explains on a drop why no folder accepts these items. */
export function startDrag({ dataTransfer }: DragEvent, items: readonly Movable[], refusal?: string): void {
  if (dataTransfer === null) return;
  dragged = { type: `application/x-ringleaf-${newWriteId()}`.toLowerCase(), items, refusal };
  dataTransfer.setData(dragged.type, String(items.length));
  dataTransfer.effectAllowed = 'move';
  if (items.length > 1) showCount(dataTransfer, items.length);
}

/** The browser takes a snapshot of the element when the `dragstart` event ends. */
function showCount(dataTransfer: DataTransfer, count: number): void {
  const label = document.createElement('div');
  label.className = 'drag-count';
  label.textContent = t('itemCount', { count });
  document.body.append(label);
  dataTransfer.setDragImage(label, 0, 0);
  requestAnimationFrame(() => label.remove());
}

/**
 * Makes an element accept dragged items. It has the attribute `data-drop` while they are over it.
 * @param folder The bucket, and a prefix that is empty or ends in a slash.
 */
export function dropInto(moves: Pick<Moves, 'drop'>, folder: KeyName): Attachment<HTMLElement> {
  /** Returns the items to move, the reason for a refusal, or `undefined` if a drop would mean nothing. */
  const outcomeOf = ({ dataTransfer }: DragEvent): readonly Movable[] | string | undefined => {
    if (dragged === undefined || dataTransfer?.types.includes(dragged.type) !== true) return undefined;
    const { items, refusal } = dragged;
    if (items.some((item) => isSameKey(item, folder))) return undefined;
    if (items.some((item) => movableContains(item, folder))) return menuText('dropIntoItself');
    return refusal ?? (canMoveInto(items, folder) ? items : undefined);
  };

  return (element) => {
    const stop = new AbortController();
    const on = (type: 'dragenter' | 'dragover' | 'dragleave' | 'drop', handler: (event: DragEvent) => void): void =>
      element.addEventListener(type, handler, { signal: stop.signal });
    const over = (event: DragEvent): void => {
      const outcome = outcomeOf(event);
      if (outcome === undefined) return;
      event.preventDefault();
      element.setAttribute('data-drop', typeof outcome === 'string' ? 'refused' : '');
    };
    on('dragenter', over);
    on('dragover', over);
    on('dragleave', () => element.removeAttribute('data-drop'));
    on('drop', (event) => {
      element.removeAttribute('data-drop');
      const outcome = outcomeOf(event);
      if (outcome === undefined) return;
      event.preventDefault();
      if (typeof outcome === 'string') notify('info', outcome);
      else void moves.drop(outcome, folder);
    });
    return () => stop.abort();
  };
}
