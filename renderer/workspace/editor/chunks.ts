/** The lazily loaded editors. They are too large for the first paint and are prefetched right after it. */
import { chunk } from '../../ui/lazy-import.ts';
import { noteBar, textEditor } from './text/text-chunks.ts';

export const formArea = chunk(() => import('./forms/form-chunk.ts'));

/** Prefetches the editors when the window is idle, so that opening a key does not wait for code. */
export function prefetchEditors(): void {
  const fetchAll = (): void => {
    // Opening a key retries a failed import and reports the error.
    for (const load of [textEditor, noteBar, formArea]) void Promise.resolve(load()).catch(() => undefined);
  };
  // Safari has no `requestIdleCallback`.
  if ('requestIdleCallback' in window) window.requestIdleCallback(fetchAll);
  else setTimeout(fetchAll);
}
