/** Recognizes a scanner, which types a permanent id and Enter into a search field. */
import { isRecordId } from '../../../main/shared/record-id.ts';
import type { App } from '../../context/app.svelte.ts';

/** True from a scan until the next key or click. */
let hasScanned = false;

/**
 * Opens the record if the key ends a scan.
 * @param clear Empties the input. The focus stays there, so that the next scan does not type into the record.
 * @returns Whether the key was handled.
 */
export function handleScan(app: App, event: KeyboardEvent, clear: () => void): boolean {
  if (event.key !== 'Enter' || !(event.target instanceof HTMLInputElement)) return false;
  const id = event.target.value;
  if (!isRecordId(id)) return false;
  event.preventDefault();
  clear();
  hasScanned = true;
  for (const type of ['keydown', 'pointerdown']) addEventListener(type, endScan, { capture: true, once: true });
  void import('./open-by-id.ts').then(({ openById }) => openById(app, id));
  return true;
}

/** Attach this to a search field. A scan that opens another folder replaces the field that had the focus. */
export function focusAfterScan(input: HTMLElement): void {
  if (hasScanned) input.focus();
}

function endScan(): void {
  hasScanned = false;
}
