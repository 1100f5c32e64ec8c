import { once } from 'node:events';
import { join } from 'node:path';
import { BrowserWindow, nativeImage, screen, type WebContents } from 'electron';
import { replaceFileSync } from '../base/disk/durable.ts';
import { readTextOrEmpty } from '../base/disk/local-file.ts';
import { isHomeUrl } from './app-files.ts';
import { WINDOW_DEFAULT, WINDOW_HEIGHT_MIN, WINDOW_WIDTH_MIN, windowStateOf, windowStateText } from './window-state.ts';

const SAVE_DELAY_MS = 500;

export interface WindowParts {
  readonly preload: string;
  /** Used only on Linux. Other systems take the icon from the executable. */
  readonly icon: string;
  readonly dataDir: string;
  /** Creates the window without showing it. */
  readonly hidden: boolean;
  readonly spelling: boolean;
}

export function openWindow({ preload, icon, dataDir, hidden, spelling }: WindowParts): BrowserWindow {
  const stateFile = join(dataDir, 'window.json');
  const screens = screen.getAllDisplays().map((display) => display.workArea);
  const { place, maximized } = windowStateOf(readTextOrEmpty(stateFile), screens);
  const window = new BrowserWindow({
    ...(place ?? WINDOW_DEFAULT),
    minWidth: WINDOW_WIDTH_MIN,
    minHeight: WINDOW_HEIGHT_MIN,
    title: 'Ringleaf',
    ...(process.platform === 'linux' && { icon: nativeImage.createFromPath(icon) }),
    show: false,
    webPreferences: {
      preload,
      contextIsolation: true,
      sandbox: true,
      nodeIntegration: false,
      nodeIntegrationInWorker: false,
      nodeIntegrationInSubFrames: false,
      webSecurity: true,
      webviewTag: false,
      spellcheck: spelling,
    },
  });
  // `maximize()` would also show a hidden window.
  if (maximized) window.once('show', () => window.maximize());
  if (!hidden) showWhenReady(window);
  rememberPlace(window, stateFile);
  return window;
}

/** On Wayland a hidden window may never paint, so `ready-to-show` may never fire (electron/electron#48859). */
function showWhenReady(window: BrowserWindow): void {
  const { webContents } = window;
  const show = (): void => {
    window.off('ready-to-show', show);
    webContents.off('did-stop-loading', show);
    if (!window.isDestroyed()) window.show();
  };
  window.on('ready-to-show', show);
  webContents.on('did-stop-loading', show);
}

/** Clears the submitted passphrase form from the navigation history once the main page has loaded. */
export function forgetUnlock(window: BrowserWindow): void {
  const { webContents } = window;
  const forget = (): void => {
    if (!isHomeUrl(webContents.getURL())) return;
    webContents.off('did-finish-load', forget);
    webContents.navigationHistory.clear();
  };
  webContents.on('did-finish-load', forget);
}

/** On macOS, hiding a full-screen window would leave its space black, so the window leaves full screen first. */
export function hideWindow(window: BrowserWindow): void {
  if (process.platform !== 'darwin' || !window.isFullScreen()) return window.hide();
  window.off('leave-full-screen', hideAfterFullScreen).once('leave-full-screen', hideAfterFullScreen);
  window.setFullScreen(false);
}

function hideAfterFullScreen(this: BrowserWindow): void {
  this.hide();
}

export function bringToFront(window: BrowserWindow): void {
  window.off('leave-full-screen', hideAfterFullScreen);
  if (window.isMinimized()) window.restore();
  window.show();
  window.focus();
}

/** A load is aborted when another starts or the window closes, which must not crash the app. */
export function showPage(window: BrowserWindow, url: string): void {
  window.loadURL(url).catch((error: unknown) => {
    if (!window.isDestroyed()) console.error(`cannot show ${url}: ${String(error)}`);
  });
}

/** Rejects if the page goes away first. Electron's own promise would then never settle. */
export function runInPage(contents: WebContents, script: string): Promise<unknown> {
  const done = new AbortController();
  const result = contents.mainFrame.executeJavaScript(script);
  const gone = ['did-navigate', 'render-process-gone', 'destroyed'].map(async (event) => {
    await once(contents, event, { signal: done.signal });
    throw new Error(event);
  });
  return Promise.race([result, ...gone]).finally(() => done.abort());
}

function rememberPlace(window: BrowserWindow, stateFile: string): void {
  let saving: NodeJS.Timeout | undefined;
  const save = (): void => {
    clearTimeout(saving);
    if (window.isDestroyed() || window.isMinimized()) return;
    keepPlace(stateFile, windowStateText(window.getNormalBounds(), window.isMaximized()));
  };
  const saveSoon = (): void => {
    clearTimeout(saving);
    saving = setTimeout(save, SAVE_DELAY_MS);
  };
  window.on('resize', saveSoon);
  window.on('move', saveSoon);
  window.on('close', save);
}

/** Failing to save the window position is not fatal. */
function keepPlace(stateFile: string, text: string): void {
  try {
    replaceFileSync(stateFile, text);
  } catch (error) {
    console.error(`cannot remember the window: ${String(error)}`);
  }
}
