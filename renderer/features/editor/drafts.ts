/** Unsaved edits outlive a crash of the window: here is how they stand in the browser's storage. */
import type { KeyName } from '../../../main/contract/index.ts';

/** What was typed in a field of a form and is no value yet. */
export interface HeldText {
  readonly field: string;
  /** Whether it is the name of the field or its value. */
  readonly part: string;
  readonly typed: string;
  readonly why: string;
}

export interface Draft {
  readonly text: string;
  readonly contentType: string;
  /** Context of the version that was read when the edit began; saving with it never hides a later write. */
  readonly context: string;
  /** The text that it was made of: what others wrote since can then be joined with it. */
  readonly saved?: string;
  readonly savedType?: string;
  /** What was being saved last: it may have come through though no answer did. */
  readonly sent?: string;
  /** It may be all that is not saved. */
  readonly held?: readonly HeldText[];
}

const NAME = 'ringleaf.draft:';
/** Of the changed cells of a table: `cell-drafts.ts`. */
export const CELLS = 'ringleaf.cells:';

/** Behind it stands the window. Drafts of earlier releases have none. */
export function entryOf(team: string, { bucket, key }: KeyName): string {
  return NAME + JSON.stringify([team, bucket, key]);
}

/** `null`: there is none, or another release wrote it. */
export function draftOf(stored: string | null): Draft | null {
  try {
    const draft: unknown = JSON.parse(stored ?? 'null');
    return isDraft(draft) ? draft : null;
  } catch {
    return null;
  }
}

export interface StoredDraft {
  readonly entry: string;
  /** With an empty key, the cells of a table. */
  readonly name: KeyName;
  readonly stored: string;
}

/** All drafts of a team. */
export function draftsIn(storage: Storage, team: string): readonly StoredDraft[] {
  return Array.from({ length: storage.length }, (_, at) => storage.key(at) ?? '').flatMap((entry) => {
    const kind = [NAME, CELLS].find((one) => entry.startsWith(one));
    const stored = kind === undefined ? null : storage.getItem(entry);
    if (kind === undefined || stored === null) return [];
    const [of, bucket = '', key = ''] = JSON.parse(
      entry.slice(kind.length, entry.lastIndexOf(']') + 1),
    ) as readonly string[];
    return of === team ? [{ entry, name: { bucket, key }, stored }] : [];
  });
}

/** What another window has stored there since stays. */
export function removeIf(entry: string, stored: string): void {
  if (localStorage.getItem(entry) === stored) localStorage.removeItem(entry);
}

function isDraft(value: unknown): value is Draft {
  if (typeof value !== 'object' || value === null) return false;
  const held: unknown = Reflect.get(value, 'held') ?? [];
  if (!Array.isArray(held) || !held.every(isHeld)) return false;
  const isText = (name: string): boolean => typeof Reflect.get(value, name) === 'string';
  return (
    ['text', 'contentType', 'context'].every(isText) &&
    ['saved', 'savedType', 'sent'].every((name) => Reflect.get(value, name) === undefined || isText(name))
  );
}

function isHeld(value: unknown): boolean {
  return (
    typeof value === 'object' &&
    value !== null &&
    ['field', 'part', 'typed', 'why'].every((name) => typeof Reflect.get(value, name) === 'string')
  );
}
