import { isRecordId } from '../../../main/shared/record-id.ts';
import type { App } from '../../context/app.svelte.ts';

/**
 * Opens the record if the key is Enter and its input holds a permanent id, which is what a scanner types.
 * @param clear Empties the input. The focus stays there, so that the next scan does not type into the record.
 * @returns Whether the key was handled.
 */
export function handleScan(app: App, event: KeyboardEvent, clear: () => void): boolean {
  if (event.key !== 'Enter' || !(event.target instanceof HTMLInputElement)) return false;
  const id = event.target.value;
  if (!isRecordId(id)) return false;
  event.preventDefault();
  clear();
  void import('./open-by-id.ts').then(({ openById }) => openById(app, id));
  return true;
}
