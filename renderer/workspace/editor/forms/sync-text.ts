import type { Attachment } from 'svelte/attachments';
import { splicesBetween } from '../../../../main/shared/merge/difference.ts';
import { mapOffset } from '../../../content/text/rebase.ts';
import { markTracked } from '../../../ui/keyboard/undo-command.ts';

/**
 * Sets the text of an input and keeps the selection on the same characters. Binding `value` would move the caret to the
 * end.
 */
export function syncText(text: string): Attachment<HTMLInputElement | HTMLTextAreaElement> {
  return (field) => {
    markTracked(field);
    if (field.value === text) return;
    const { selectionStart, selectionEnd, selectionDirection, value } = field;
    field.value = text;
    if (field !== document.activeElement || selectionStart === null || selectionEnd === null) return;
    const splices = splicesBetween(value, text);
    const at = (place: number): number => mapOffset(splices, place, true);
    field.setSelectionRange(at(selectionStart), at(selectionEnd), selectionDirection ?? 'none');
  };
}
