/** Shortcuts that work on every screen. Single-letter shortcuts are disabled while typing. */
import type { App } from './app.svelte.ts';
import { isTyping } from '../ui/dialogs/layers.ts';
import { shortcutKey } from '../ui/keyboard/shortcut-key.ts';
import { ALL_SCREENS, routeTo } from './screens.ts';

const SEQUENCE_MS = 1_200;

export function globalShortcuts(app: App): (event: KeyboardEvent) => void {
  let goUntilMs = 0;
  return (event) => {
    if (event.defaultPrevented || (app.status?.team ?? null) === null) return;
    const key = shortcutKey(event);
    const letter = (event.ctrlKey || event.metaKey) && !event.altKey ? key : '';
    if (letter === 'k') {
      event.preventDefault();
      if (app.overlays.open === 'help' || !app.layers.wasCovered(event)) app.overlays.show('palette');
      return;
    }
    // Electron has no built-in print shortcut.
    if (letter === 'p' && !event.shiftKey) {
      event.preventDefault();
      return app.actions.print();
    }
    if (!isForScreen(app, event)) return;
    const target =
      event.timeStamp < goUntilMs
        ? ALL_SCREENS.find(({ letter, former }) => [letter, former?.letter].includes(key))
        : undefined;
    const route = target === undefined ? null : routeTo(target.screen);
    goUntilMs = key === 'g' ? event.timeStamp + SEQUENCE_MS : 0;
    if (route !== null) app.router.go(route);
    else if (key === '?') app.overlays.show('help');
    else return;
    event.preventDefault();
  };
}

/** Whether the screen should handle an unmodified key: the user is not typing and no dialog or menu is open. */
export function isForScreen(app: Pick<App, 'layers'>, event: KeyboardEvent): boolean {
  return !event.defaultPrevented && !app.layers.wasCovered(event) && !isTyping(event);
}
