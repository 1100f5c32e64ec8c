/** Recognizes "Paste as plain text". Its event is that of any paste, so the shortcut or the menu has to announce it. */
import { ViewPlugin, type PluginValue } from '@codemirror/view';
import { PLAIN_PASTE_EVENT } from '../../../../main/shared/plain-paste.ts';
import { shortcutKey } from '../../../ui/keyboard/shortcut-key.ts';

const literal = new WeakSet<DataTransfer>();

export function isLiteralPaste(data: DataTransfer | null): boolean {
  return data !== null && literal.has(data);
}

/** The listeners capture on the window, because tables keep their events from the editor. */
export const literalPastes = ViewPlugin.define((): PluginValue => {
  const attached = new AbortController();
  const options = { capture: true, signal: attached.signal };
  let isAnnounced = false;
  const onKey = (event: KeyboardEvent): void => {
    isAnnounced = (event.ctrlKey || event.metaKey) && event.shiftKey && shortcutKey(event) === 'v';
  };
  const onPaste = ({ clipboardData }: ClipboardEvent): void => {
    if (isAnnounced && clipboardData !== null) literal.add(clipboardData);
    isAnnounced = false;
  };
  window.addEventListener('keydown', onKey, options);
  window.addEventListener('paste', onPaste, options);
  window.addEventListener('pointerdown', () => (isAnnounced = false), options);
  window.addEventListener(PLAIN_PASTE_EVENT, () => (isAnnounced = true), options);
  return { destroy: () => attached.abort() };
});
