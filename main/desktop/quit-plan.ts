/**
 * How the desktop quits. Pure: the caller brings the time and what the member says.
 *
 * Nothing is lost by quitting at once: what waits here is on disk and is handed over at the next
 * start. But until then the others lack it, so quitting gives it a bounded time, and shows why.
 *
 *     asked ──it is safe, and nothing can be handed over now──→ quit
 *       │ something waits, or a file is on its way
 *       ▼
 *     draining ──(SILENT_MS)──→ shown ──handed over, deadline, "Quit anyway"──→ quit
 *                                 └── "Keep Ringleaf open" ──→ back to work
 */
import { t } from './messages.ts';

/** So long a person sees nothing but the window: most hand-overs take less. */
export const SILENT_MS = 700;
export const QUIT_DEADLINE_MS = 20_000;
/** After "Wait", and for files, of which a part is of no use: for as long as a person may want to look at it. */
export const WAIT_DEADLINE_MS = 10 * 60_000;
/** A SIGTERM comes with a deadline of its own, which nobody tells. */
export const SIGTERM_DEADLINE_MS = 4_000;
/** A member that does not say what waits is not waited for longer than this. */
export const ANSWER_MAX_MS = 2_000;

/** The reasons to keep this device running, by the member's `closing`. */
export interface Waiting {
  /** Writes that are being copied at this moment. */
  readonly underWay: number;
  /** Enough other machines have what was written here, or nobody else could. */
  readonly isSafe: boolean;
  /** The disk refuses: waiting changes nothing. */
  readonly isReadOnly: boolean;
  /** Copies kept for other members, and whether one for whom any is kept is here to take it. */
  readonly hints: number;
  readonly reachable: boolean;
  readonly words: string;
  readonly detail: string;
}

export interface QuitRun {
  readonly askedAt: number;
  readonly deadlineAt: number;
  /** The time that it was given, as it is told: a countdown would draw the page anew each second. */
  readonly limitMs: number;
  /** The time is for files, and copies alone are not given as much. */
  readonly isForFiles: boolean;
  /** A person looks on: show what is waited for. */
  readonly visible: boolean;
}

export type QuitMove =
  | { readonly kind: 'quit' }
  | { readonly kind: 'wait' }
  | { readonly kind: 'show'; readonly words: string; readonly detail: string };

/** @param now Milliseconds, monotonic. @param visible `false` for a SIGTERM or the end of the session. @param hasFiles As in `quitMove`. */
export function beginQuit(now: number, visible: boolean, hasFiles = false): QuitRun {
  const isForFiles = visible && hasFiles;
  const limitMs = !visible ? SIGTERM_DEADLINE_MS : isForFiles ? WAIT_DEADLINE_MS : QUIT_DEADLINE_MS;
  return { askedAt: now, deadlineAt: now + limitMs, limitMs, isForFiles, visible };
}

/** Files that were waited for are whole, or given up: what is left are copies. */
export function afterFiles(run: QuitRun, now: number, hasFiles: boolean): QuitRun {
  return run.isForFiles && !hasFiles
    ? { ...run, deadlineAt: now + QUIT_DEADLINE_MS, limitMs: QUIT_DEADLINE_MS, isForFiles: false }
    : run;
}

/** A person said "Wait". */
export function waitOn(run: QuitRun, now: number): QuitRun {
  return { ...run, deadlineAt: now + WAIT_DEADLINE_MS, limitMs: WAIT_DEADLINE_MS, isForFiles: false };
}

/**
 * @param waiting `null`: the member does not answer.
 * @param hasFiles Files are being added, or saved outside of Ringleaf, which keeps the member busy. Quitting breaks them off.
 */
export function quitMove(run: QuitRun, waiting: Waiting | null, now: number, hasFiles = false): QuitMove {
  if (now >= run.deadlineAt) return { kind: 'quit' };
  const limit = formatLimit(run.limitMs);
  const elapsedMs = now - run.askedAt;
  if (hasFiles && run.visible)
    return elapsedMs < SILENT_MS
      ? { kind: 'wait' }
      : { kind: 'show', words: t('filesInTransit'), detail: t('filesInTransitDetail', { limit }) };
  if (waiting === null) return elapsedMs >= ANSWER_MAX_MS ? { kind: 'quit' } : { kind: 'wait' };
  if (isDone(run, waiting)) return { kind: 'quit' };
  if (!run.visible || elapsedMs < SILENT_MS) return { kind: 'wait' };
  return { kind: 'show', words: waiting.words, detail: `${waiting.detail} ${t('quitDeadline', { limit })}` };
}

/** Copies that nobody is here to take are not waited for without a person who could turn something on. */
function isDone({ visible }: QuitRun, { underWay, isSafe, isReadOnly, hints, reachable }: Waiting): boolean {
  if (underWay > 0) return false;
  const nothingGoes = hints === 0 || !reachable;
  return isReadOnly || (nothingGoes && (isSafe || !visible));
}

function formatLimit(limitMs: number): string {
  const limitS = limitMs / 1_000;
  return limitS > 90 ? t('minutes', { count: Math.round(limitS / 60) }) : t('seconds', { count: limitS });
}

/** The facts that decide what closing the window does. */
export interface CloseFacts {
  readonly hasTray: boolean;
  /** `null` = nobody was asked yet. */
  readonly closeToTray: boolean | null;
  /** The app is on its way out already. */
  readonly quitting: boolean;
  /** The page is adding files, and would end with its window. */
  readonly isAdding: boolean;
}

/** Without a tray to come back from, a window is never hidden. */
export function closeMove({ hasTray, closeToTray, quitting, isAdding }: CloseFacts): 'close' | 'hide' | 'ask' | 'quit' {
  if (quitting) return 'close';
  if (hasTray && closeToTray !== false) return closeToTray === null ? 'ask' : 'hide';
  // Quitting waits for the files.
  return isAdding ? 'quit' : 'close';
}
