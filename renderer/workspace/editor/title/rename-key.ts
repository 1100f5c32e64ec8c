import type { App } from '../../../context/app.svelte.ts';
import { isForScreen } from '../../../context/shortcuts.ts';

/** F2 types nothing, so it renames a page from the page's own fields and text too. */
export function isRenameKey(app: Pick<App, 'layers'>, event: KeyboardEvent): boolean {
  if (event.key !== 'F2' || event.ctrlKey || event.metaKey || event.altKey) return false;
  const isOnPage = event.target instanceof Element && event.target.closest('[data-testid="editor"]') !== null;
  return isOnPage ? !app.layers.wasCovered(event) : isForScreen(app, event);
}
