/** Copies text that a note takes as its source, without the escapes of typing. */

/** This clipboard type holds the Markdown from a note, which is pasted as it is. */
export const OWN = 'text/markdown';

/** Only a copy event can write a type of its own. Safari fires none without a selection, and gets plain text. */
export async function writeSource(text: string): Promise<void> {
  let isWritten = false;
  const write = (event: ClipboardEvent): void => {
    event.preventDefault();
    event.stopImmediatePropagation();
    for (const type of ['text/plain', OWN]) event.clipboardData?.setData(type, text);
    isWritten = true;
  };
  window.addEventListener('copy', write, true);
  document.execCommand('copy');
  window.removeEventListener('copy', write, true);
  if (!isWritten) await navigator.clipboard.writeText(text);
}
