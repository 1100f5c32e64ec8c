/** Drag and drop of notes and folders onto a folder. */
import type { Attachment } from 'svelte/attachments';
import type { KeyName } from '../../../main/contract/index.ts';
import { newWriteId } from '../../../main/shared/write-id.ts';
import { canMoveInto, type Movable } from '../../context/movable.ts';
import type { Moves } from '../../context/moves.svelte.ts';
import { t } from './messages.ts';

/** A drag's data cannot be read before the drop, so a unique data type identifies the drag that carries these items. */
let dragged: { readonly type: string; readonly items: readonly Movable[] } | undefined;

export function startDrag({ dataTransfer }: DragEvent, items: readonly Movable[]): void {
  if (dataTransfer === null) return;
  dragged = { type: `application/x-ringleaf-${newWriteId()}`.toLowerCase(), items };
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
  const accepted = ({ dataTransfer }: DragEvent): readonly Movable[] | undefined =>
    dragged !== undefined && dataTransfer?.types.includes(dragged.type) === true && canMoveInto(dragged.items, folder)
      ? dragged.items
      : undefined;

  return (element) => {
    const stop = new AbortController();
    const on = (type: 'dragenter' | 'dragover' | 'dragleave' | 'drop', handler: (event: DragEvent) => void): void =>
      element.addEventListener(type, handler, { signal: stop.signal });
    const over = (event: DragEvent): void => {
      if (accepted(event) === undefined) return;
      event.preventDefault();
      element.toggleAttribute('data-drop', true);
    };
    on('dragenter', over);
    on('dragover', over);
    on('dragleave', () => element.removeAttribute('data-drop'));
    on('drop', (event) => {
      element.removeAttribute('data-drop');
      const items = accepted(event);
      if (items === undefined) return;
      event.preventDefault();
      void moves.drop(items, folder);
    });
    return () => stop.abort();
  };
}
