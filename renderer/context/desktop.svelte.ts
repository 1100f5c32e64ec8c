/** The page's side of the bridge to the desktop app. */
import type { DesktopCommand, DesktopRequest, DesktopState, GoMenuEntry } from '../../main/contract/device/desktop.ts';
import { askDesktop } from '../ui/platform/ask-desktop.ts';
import { undoFromMenu } from '../ui/keyboard/undo-command.ts';
import type { Actions } from './actions.svelte.ts';
import type { Overlays } from './overlays.svelte.ts';
import type { UnsavedTyping } from './unsaved-typing.svelte.ts';
import type { LanguageChoice } from '../../main/shared/i18n/languages.ts';

export type Switch = 'closeToTray' | 'startAtLogin' | 'notifications' | 'keyNames' | 'spelling';

export class Desktop {
  /** `null` in a browser, and until the desktop app has responded. */
  state = $state.raw<DesktopState | null>(null);

  /** Whether the page runs in the desktop app. */
  readonly isAvailable = window.ringleaf?.desktop === true;

  /** @param folder Returns the open folder, in which the menu's "New note" creates the note. */
  constructor(overlays: Overlays, actions: Pick<Actions, 'print'>, typing: UnsavedTyping, folder: () => string) {
    if (!this.isAvailable) return;
    window.addEventListener('message', (event: MessageEvent<unknown>) => {
      if (event.source !== window || !isFromShell(event.data)) return;
      if (event.data.type === 'ringleaf-desktop-state') this.state = event.data.detail as DesktopState;
      else if (event.data.detail === 'new-key') overlays.showNewKey(folder());
      else if (event.data.detail === 'undo' || event.data.detail === 'redo') undoFromMenu(event.data.detail);
      else if (event.data.detail === 'print') actions.print();
      else if (event.data.detail === 'save-typing') typing.saveAll();
      else overlays.show(event.data.detail as Exclude<DesktopCommand, 'undo' | 'redo' | 'print' | 'save-typing'>);
    });
    this.send({ type: 'state' });
    $effect.root(() => {
      $effect(() => this.send({ type: 'typing', isUnsaved: typing.isAny }));
    });
  }

  set(name: Switch, on: boolean): void {
    this.send({ type: 'change', change: { [name]: on } });
  }

  /** Sets the language of the tray, the menus and the notifications. */
  setLanguage(choice: LanguageChoice): void {
    if (this.isAvailable) this.send({ type: 'language', choice });
  }

  /** @param isReadOnly Whether to leave the commands that write out of the File menu. */
  setMenu(entries: readonly GoMenuEntry[], isReadOnly: boolean): void {
    if (this.isAvailable) this.send({ type: 'go-menu', entries, isReadOnly });
  }

  send(request: DesktopRequest): void {
    askDesktop(request);
  }
}

function isFromShell(data: unknown): data is { readonly type: string; readonly detail: unknown } {
  return (
    typeof data === 'object' &&
    data !== null &&
    'detail' in data &&
    'type' in data &&
    (data.type === 'ringleaf-desktop-state' || data.type === 'ringleaf-desktop-command')
  );
}
