/** What a note, a list or a record is shown with. It is too much to come with the first rows, and comes right after them. */
import { chunk } from '../../ui/lazy-import.ts';

export const formArea = chunk(() => import('./forms/FormArea.svelte'));
export const noteBar = chunk(() => import('./NoteBar.svelte'));
export const textEditor = chunk(async () => {
  const [{ TextEditor }, { notePage }, { othersTyping }] = await Promise.all([
    import('./codemirror.ts'),
    import('../notes/page.ts'),
    import('./others-typing.ts'),
  ]);
  return { TextEditor, notePage, othersTyping };
});

/** Once the window has nothing else to do: whoever opens something then does not wait for code. */
export function fetchEditors(): void {
  const fetchAll = (): void => {
    // Whoever opens something asks again, and hears why it does not come.
    for (const load of [textEditor, noteBar, formArea]) void Promise.resolve(load()).catch(() => undefined);
  };
  // Safari has no such callback.
  if ('requestIdleCallback' in window) window.requestIdleCallback(fetchAll);
  else setTimeout(fetchAll);
}
