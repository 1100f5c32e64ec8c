/** Handles the system's shutdown, logoff and sleep. */

interface SessionWindow {
  on(event: 'query-session-end', listener: (event: { preventDefault(): void }) => void): unknown;
  on(event: 'session-end', listener: () => void): unknown;
}

interface SessionEndParts {
  readonly hasUnsavedTyping: () => boolean;
  readonly hasUploads: () => boolean;
  /** @param asks Whether to show the window that lets the user cancel. */
  readonly quit: (asks: boolean) => void;
  /** Blocks until the member has stopped. */
  readonly stopMemberSync: () => void;
}

/** Windows announces a shutdown or logoff only to windows: Electron emits neither `before-quit` nor `shutdown` there. */
export function watchSessionEnd(window: SessionWindow, parts: SessionEndParts): void {
  // Another program can still cancel the shutdown, so the app keeps running unless the page needs time to save.
  window.on('query-session-end', (event) => {
    if (!parts.hasUnsavedTyping() && !parts.hasUploads()) return;
    event.preventDefault();
    parts.quit(parts.hasUploads());
  });
  // Electron terminates the process as soon as this listener returns.
  window.on('session-end', () => parts.stopMemberSync());
}

interface PowerMonitor {
  on(event: 'suspend', listener: () => void): unknown;
  on(event: 'resume', listener: () => void): unknown;
  /** Electron passes the event, although its type declarations omit it. */
  on(event: 'shutdown', listener: (event?: { preventDefault(): void }) => void): unknown;
}

interface PowerParts {
  readonly setAsleep: (isAsleep: boolean) => void;
  readonly quit: () => void;
}

/** Reports sleep, and asks Linux and macOS to delay a shutdown until the app has saved and quit. */
export function watchPower(monitor: PowerMonitor, { setAsleep, quit }: PowerParts): void {
  monitor.on('suspend', () => setAsleep(true));
  monitor.on('resume', () => setAsleep(false));
  // Electron takes logind's shutdown lock only if `shutdown` is not the monitor's first listener.
  monitor.on('shutdown', (event) => {
    event?.preventDefault();
    quit();
  });
}
