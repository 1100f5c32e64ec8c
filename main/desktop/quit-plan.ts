/**
 * Decides when the app quits. Pure: the caller passes the time and the member's state.
 *
 * Quitting at once loses nothing, because pending copies are on disk and are delivered after the next start. Until
 * then, however, the other members lack them. The app therefore waits for a limited time and shows why.
 *
 *     requested ──safe, and nothing can be delivered now──→ quit
 *       │ copies are pending, a file is in transit, typing is unsaved, or a conversion runs
 *       ▼
 *     draining ──(SILENT_MS)──→ shown ──delivered, deadline, "Quit anyway"──→ quit
 *                                 └── "Keep Ringleaf open" ──→ cancelled
 *
 * Quitting does drop an unfinished file transfer, so no deadline applies to one while a user can decide.
 */
import type { UploadState } from '../contract/device/desktop.ts';
import { t } from './messages.ts';

/** The progress window appears only after this delay. Most handoffs finish sooner. */
export const SILENT_MS = 700;
export const QUIT_DEADLINE_MS = 20_000;
/** Applies after the user clicks "Wait", and to conversions, which would have to start again. */
export const WAIT_DEADLINE_MS = 10 * 60_000;
/** The sender of a SIGTERM usually kills the process after an unknown delay. */
export const SIGTERM_DEADLINE_MS = 4_000;
/** How long to wait for a member that does not report its status. */
export const ANSWER_MAX_MS = 2_000;

/** The reasons to keep running, taken from the member's `safety` status. */
export interface Waiting {
  /** Writes that are being replicated. */
  readonly underWay: number;
  /** True if local writes are safe, or if the team has no place for another copy, so that waiting is pointless. */
  readonly isSafe: boolean;
  /** True if the disk rejects writes, in which case waiting is pointless. */
  readonly isReadOnly: boolean;
  /** True while the data folder is being encrypted or decrypted. */
  readonly isConverting?: boolean;
  /** True while the member receives a large file, perhaps from a phone or a program. */
  readonly isReceiving?: boolean;
  /** The number of queued hints. `reachable` is true if any of their targets is online. */
  readonly hints: number;
  readonly reachable: boolean;
  readonly words: string;
  readonly detail: string;
}

export interface QuitRun {
  readonly askedAt: number;
  readonly deadlineAt: number;
  /** The total time limit, which is displayed. A countdown would reload the page every second. */
  readonly limitMs: number;
  /** True if a user is present to see the progress window. */
  readonly visible: boolean;
}

export type QuitAction =
  | { readonly kind: 'quit' }
  | { readonly kind: 'wait' }
  | { readonly kind: 'show'; readonly words: string; readonly detail: string };

/**
 * @param now Monotonic time in milliseconds.
 * @param visible `false` for SIGTERM or the end of the session.
 */
export function beginQuit(now: number, visible: boolean): QuitRun {
  const limitMs = visible ? QUIT_DEADLINE_MS : SIGTERM_DEADLINE_MS;
  return { askedAt: now, deadlineAt: now + limitMs, limitMs, visible };
}

/** The window's own transfers come first, because only the window knows whether they have stalled. */
export function transfersOf(own: UploadState, waiting: Waiting | null): UploadState {
  return own === 'none' && waiting?.isReceiving === true ? 'running' : own;
}

/** Restarts the time limit while file transfers are unfinished, if a user is present. */
export function forTransfers(run: QuitRun, now: number, transfers: UploadState): QuitRun {
  return run.visible && transfers !== 'none' ? { ...run, deadlineAt: now + run.limitMs } : run;
}

/** Switches to the longer deadline once a conversion is seen, if a user is present. */
export function forConversion(run: QuitRun, now: number, waiting: Waiting | null): QuitRun {
  return waiting?.isConverting === true && run.visible && run.limitMs < WAIT_DEADLINE_MS
    ? extendDeadline(run, now)
    : run;
}

/** Extends the deadline after the user clicks "Wait". */
export function extendDeadline(run: QuitRun, now: number): QuitRun {
  return { ...run, deadlineAt: now + WAIT_DEADLINE_MS, limitMs: WAIT_DEADLINE_MS };
}

/**
 * @param waiting `null` if the member does not respond.
 * @param transfers The state of the uploads and downloads.
 * @param hasUnsavedTyping True while the window has typing that the member has not stored.
 */
export function quitAction(
  run: QuitRun,
  waiting: Waiting | null,
  now: number,
  transfers: UploadState = 'none',
  hasUnsavedTyping = false,
): QuitAction {
  if (now >= run.deadlineAt) return { kind: 'quit' };
  const limit = formatLimit(run.limitMs);
  const elapsedMs = now - run.askedAt;
  if (transfers !== 'none' && run.visible) {
    const cause = transfers === 'running' ? 'filesInTransit' : 'uploadsStalled';
    return elapsedMs < SILENT_MS ? { kind: 'wait' } : { kind: 'show', words: t(cause), detail: t(`${cause}Detail`) };
  }
  if (hasUnsavedTyping)
    return !run.visible || elapsedMs < SILENT_MS
      ? { kind: 'wait' }
      : { kind: 'show', words: t('unsavedTyping'), detail: t('unsavedTypingDetail', { limit }) };
  if (waiting === null) return elapsedMs >= ANSWER_MAX_MS ? { kind: 'quit' } : { kind: 'wait' };
  if (isDone(run, waiting)) return { kind: 'quit' };
  if (!run.visible || elapsedMs < SILENT_MS) return { kind: 'wait' };
  if (waiting.isConverting === true)
    return { kind: 'show', words: t('converting'), detail: t('convertingDetail', { limit }) };
  return { kind: 'show', words: waiting.words, detail: `${waiting.detail} ${t('quitDeadline', { limit })}` };
}

/** Picks the team to wait for. In order: one with an upload, one that delays any quit, one that delays a user's quit. */
export function mostPressing(teams: readonly Waiting[]): Waiting | null {
  const delaying = (visible: boolean): Waiting | undefined => teams.find((team) => !isDone({ visible }, team));
  return teams.find(({ isReceiving }) => isReceiving) ?? delaying(false) ?? delaying(true) ?? teams[0] ?? null;
}

/** Waits for offline members only if a user is present who could switch a device on. */
function isDone(
  { visible }: Pick<QuitRun, 'visible'>,
  { underWay, isSafe, isReadOnly, hints, reachable }: Waiting,
): boolean {
  if (underWay > 0) return false;
  const nothingGoes = hints === 0 || !reachable;
  return isReadOnly || (nothingGoes && (isSafe || !visible));
}

function formatLimit(limitMs: number): string {
  const limitS = limitMs / 1_000;
  return limitS > 90 ? t('minutes', { count: Math.round(limitS / 60) }) : t('seconds', { count: limitS });
}

export interface CloseFacts {
  readonly hasTray: boolean;
  /** `null` until the user has been asked. */
  readonly closeToTray: boolean | null;
  readonly quitting: boolean;
  /** True while the page has unfinished uploads, which closing the window would drop. */
  readonly hasUploads: boolean;
  readonly hasUnsavedTyping?: boolean;
}

/** Decides what closing the window does. The window is hidden only if a tray can bring it back. */
export function closeAction({
  hasTray,
  closeToTray,
  quitting,
  hasUploads,
  hasUnsavedTyping = false,
}: CloseFacts): 'close' | 'hide' | 'ask' | 'quit' {
  if (quitting) return 'close';
  if (hasTray && closeToTray !== false) return closeToTray === null ? 'ask' : 'hide';
  // Unlike closing, quitting waits for uploads and saves.
  return hasUploads || hasUnsavedTyping ? 'quit' : 'close';
}
