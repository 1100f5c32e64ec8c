import { setTimeout as sleep } from 'node:timers/promises';
import { BrowserWindow } from 'electron';
import type { UploadState } from '../contract/device/desktop.ts';
import { QUIT_NOW_URL, QUIT_STAY_URL, QUIT_URL, QUIT_WAIT_URL } from './pages.ts';
import {
  ANSWER_MAX_MS,
  beginQuit,
  forConversion,
  forTransfers,
  quitAction,
  type QuitAction,
  type QuitRun,
  extendDeadline,
  transfersOf,
  type Waiting,
} from './quit-plan.ts';
import { t } from './messages.ts';

const POLL_MS = 250;
/** Timeout of one status query. After a timeout, the previous result stays valid for `ANSWER_MAX_MS`. */
const ASK_MS = 1_000;

export interface QuittingParts {
  /** Used only on Linux. Other systems take the icon from the executable. */
  readonly icon: string;
  readonly waiting: () => Promise<Waiting | null>;
  /** The state of the window's uploads and downloads. */
  readonly transfers: () => UploadState;
  readonly hasUnsavedTyping: () => boolean;
  /** Called when quitting begins. */
  readonly onBegin: () => void;
  /** Called when the member may be stopped and the app may exit. */
  readonly onQuit: () => void;
  /** Called when the user cancels quitting. */
  readonly onStay: () => void;
}

/** Runs the quit sequence. Only one runs at a time. */
export class Quitting {
  readonly #parts: QuittingParts;
  #run: QuitRun | null = null;
  #window: BrowserWindow | null = null;
  #shown: Extract<QuitAction, { kind: 'show' }> | null = null;
  #allowed = false;
  #last: { readonly waiting: Waiting; readonly at: number } | null = null;

  constructor(parts: QuittingParts) {
    this.#parts = parts;
  }

  /** True once there is nothing left to wait for. */
  get allowed(): boolean {
    return this.#allowed;
  }

  get shown(): { readonly words: string; readonly detail: string } {
    return this.#shown ?? { words: t('quitting'), detail: '' };
  }

  /** @param visible `false` for SIGTERM or the end of the session, when no user is present and time is short. */
  begin(visible: boolean): void {
    if (this.#allowed) return;
    if (this.#run !== null) {
      if (!visible && this.#run.visible) this.#run = beginQuit(performance.now(), false);
      return;
    }
    this.#run = beginQuit(performance.now(), visible);
    this.#parts.onBegin();
    void this.#drain();
  }

  onAction(url: string): void {
    if (this.#run === null) return;
    if (url === QUIT_NOW_URL) this.#finish();
    if (url === QUIT_WAIT_URL) this.#run = extendDeadline(this.#run, performance.now());
    if (url === QUIT_STAY_URL) this.stay();
  }

  /** Cancels quitting, unless it is too late. */
  stay(): void {
    if (this.#run === null) return;
    this.#run = null;
    // Show the main window first, because the app quits when its last window closes.
    this.#parts.onStay();
    this.#dropWindow();
  }

  async #drain(): Promise<void> {
    for (;;) {
      // A save or an upload that ends during the query may be missing from its result, so check before it too.
      const wasUnsaved = this.#parts.hasUnsavedTyping();
      const before = this.#parts.transfers();
      const waiting = await this.#ask();
      if (this.#run === null) return;
      const now = performance.now();
      const transfers = transfersOf(before === 'none' ? this.#parts.transfers() : before, waiting);
      this.#run = forConversion(forTransfers(this.#run, now, transfers), now, waiting);
      const move = quitAction(this.#run, waiting, now, transfers, wasUnsaved || this.#parts.hasUnsavedTyping());
      if (move.kind === 'quit') {
        this.#finish();
        return;
      }
      if (move.kind === 'show') this.#show(move);
      await sleep(POLL_MS);
    }
  }

  async #ask(): Promise<Waiting | null> {
    const waiting = await Promise.race([this.#parts.waiting().catch(() => null), sleep(ASK_MS, null)]);
    const now = performance.now();
    if (waiting !== null) this.#last = { waiting, at: now };
    return this.#last !== null && now - this.#last.at < ANSWER_MAX_MS ? this.#last.waiting : null;
  }

  #show(move: Extract<QuitAction, { kind: 'show' }>): void {
    if (this.#shown?.words === move.words && this.#shown.detail === move.detail) return;
    this.#shown = move;
    if (this.#window === null) this.#openWindow();
    this.#window?.loadURL(QUIT_URL).catch(() => {
      // A newer load replaced this one, or the window was closed.
    });
  }

  #openWindow(): void {
    const window = new BrowserWindow({
      width: 520,
      // Fits the longest text in Linux's default font.
      height: 320,
      ...(process.platform === 'linux' && { icon: this.#parts.icon }),
      useContentSize: true,
      resizable: false,
      minimizable: false,
      maximizable: false,
      autoHideMenuBar: true,
      title: t('quitTitle'),
      webPreferences: { contextIsolation: true, sandbox: true, nodeIntegration: false, javascript: false },
    });
    window.removeMenu();
    window.on('closed', () => {
      if (this.#window !== window) return;
      this.#window = null;
      this.stay();
    });
    this.#window = window;
  }

  #finish(): void {
    this.#run = null;
    this.#allowed = true;
    this.#dropWindow();
    this.#parts.onQuit();
  }

  #dropWindow(): void {
    const window = this.#window;
    this.#window = null;
    this.#shown = null;
    window?.destroy();
  }
}
