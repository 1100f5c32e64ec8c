import type { KeyName } from '../../../main/contract/index.ts';
import type { App } from '../../context/app.svelte.ts';
import { focusFirstOf, LIST, recoverFocus } from '../../ui/keyboard/focus.ts';

/**
 * Handles Esc on the open page. A table's row closes. A list takes the focus. If the page covers its list, the first
 * Esc only leaves the text, where Tab indents, and the second closes the page.
 */
export function leavePage({ router }: Pick<App, 'router'>, { bucket, key }: KeyName): void {
  if (document.querySelector('.key-list') !== null) {
    const before = document.activeElement;
    const focused = focusFirstOf(LIST, '[data-open-page]');
    if (focused !== before || focused.matches(LIST)) return;
  }
  router.go({ screen: 'keys', bucket });
  recoverFocus(`[data-card="${CSS.escape(key)}"]`);
}
