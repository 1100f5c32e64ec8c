/** Windows announces a shutdown or logoff only to windows: Electron emits neither `before-quit` nor `shutdown` there. */

interface SessionWindow {
  on(event: 'query-session-end', listener: (event: { preventDefault(): void }) => void): unknown;
  on(event: 'session-end', listener: () => void): unknown;
}

/** Delays the end of the session only for unsaved typing, because everything else is on disk. */
export function quitAtSessionEnd(window: SessionWindow, hasUnsavedTyping: () => boolean, quit: () => void): void {
  window.on('query-session-end', (event) => {
    if (hasUnsavedTyping()) event.preventDefault();
    quit();
  });
  window.on('session-end', quit);
}

interface PowerMonitor {
  /** Electron passes the event, although its type declarations omit it. */
  on(event: 'shutdown', listener: (event?: { preventDefault(): void }) => void): unknown;
}

/** Asks Linux and macOS to delay a shutdown until the app has saved and quit. */
export function quitAtShutdown(monitor: PowerMonitor, quit: () => void): void {
  monitor.on('shutdown', (event) => {
    event?.preventDefault();
    quit();
  });
}
