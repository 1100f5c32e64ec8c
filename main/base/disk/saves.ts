/** Decides when another program has finished saving a file. No system reports that, so the file must stay unchanged. */
import type { Text } from '../../shared/phrases.ts';

/** A save or a rename has settled when nothing has changed for this long. */
export const SETTLE_MS = 1_000;
/** The same for an emptied file or a truncated archive, whose program is probably still at work. */
export const SLOW_SETTLE_MS = { mirror: 10_000, workingCopy: 30_000 } as const;
/** A program that has renamed a file to a temporary name gets this long to write the new version. */
export const SAVE_GAP_MS = 60_000;

/** A finished save that has failed, or that a pause holds. */
export interface HeldSave {
  readonly path: string;
  readonly reason: Text;
}

/** Saves that are only on the disk, with absolute paths. */
export interface UnstoredSaves {
  readonly held: readonly HeldSave[];
  /** The files that are still being written or uploaded. */
  readonly writing: readonly string[];
  /** One of those files is finished, and waits for its turn. */
  readonly isStoring?: boolean | undefined;
}

/** `sinceMs` is the monotonic time at which the stamp was first seen. */
export type Observed<State> = State & { readonly sinceMs: number };

/** Returns `known` if the file is unchanged. */
export function observe<State extends { readonly stamp: string }>(
  known: Observed<State> | undefined,
  state: State,
  nowMs: number,
): Observed<State> {
  return known?.stamp === state.stamp ? known : { ...state, sinceMs: nowMs };
}

interface Save {
  readonly sinceMs: number;
  /** The program has yet to write any content. */
  readonly isEmptied: boolean;
  /** Reads the file, so it is called only after `SETTLE_MS`. */
  readonly isTruncated: () => Promise<boolean>;
}

type Settling =
  | { readonly isSettled: false; readonly dueMs: number }
  | { readonly isSettled: true; readonly isTruncated: boolean };

/** Decides whether a save has settled. If not, `dueMs` is the monotonic time at which to ask again. */
export async function checkSaveSettled(save: Save, nowMs: number, use: keyof typeof SLOW_SETTLE_MS): Promise<Settling> {
  const { sinceMs, isEmptied } = save;
  if (nowMs < sinceMs + SETTLE_MS) return { isSettled: false, dueMs: sinceMs + SETTLE_MS };
  const isTruncated = !isEmptied && (await save.isTruncated());
  const dueMs = sinceMs + SLOW_SETTLE_MS[use];
  return (isEmptied || isTruncated) && nowMs < dueMs ? { isSettled: false, dueMs } : { isSettled: true, isTruncated };
}
