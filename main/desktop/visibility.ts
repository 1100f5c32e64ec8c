import type { EventEmitter } from 'node:events';
import type { BrowserWindow } from 'electron';

type Window = EventEmitter & Pick<BrowserWindow, 'isDestroyed' | 'isVisible' | 'isMinimized'>;

/** Reports whether the window is hidden, minimized or closed: now, and after each change. */
export function watchHidden(window: Window, onChange: (isHidden: boolean) => void): void {
  const report = (): void => onChange(window.isDestroyed() || !window.isVisible() || window.isMinimized());
  for (const event of ['show', 'hide', 'minimize', 'restore', 'closed']) window.on(event, report);
  report();
}
