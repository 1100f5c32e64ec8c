/**
 * The format of drafts in `localStorage`. An item's name is a prefix, which names the team and the key or folder,
 * followed by its owner, which begins with a window id. Drafts of earlier releases have no owner.
 */
import type { KeyName } from '../../../../main/contract/index.ts';
import { migrateTextDraft } from '../../../client/draft-migrations.ts';
import { namesIn, type ItemStorage } from '../../../client/storage-items.ts';

/** Text typed into a form field that is not a valid value yet. */
export interface InvalidInput {
  readonly field: string;
  /** Whether the text is the field's name or its value. */
  readonly part: string;
  readonly typed: string;
  readonly why: string;
}

export interface Draft {
  readonly text: string;
  readonly contentType: string;
  /** The context of the version that the edit is based on. Saving with it never hides a later write. */
  readonly context: string;
  /** The text of that version: the base for merging what others have written since. */
  readonly saved?: string;
  readonly savedType: string;
  /** The text of an unconfirmed save, which may have arrived although its reply did not. */
  readonly sent?: string;
  /** Invalid inputs. They may be the only unsaved part. */
  readonly held?: readonly InvalidInput[];
}

export interface DraftFormat<T> {
  /** The encodings to try, the most complete first. */
  encode(draft: T): Iterable<string>;
  /** Returns `null` if the stored JSON is not a draft of this release. */
  decode(json: unknown): T | null;
}

export type DraftStorage = ItemStorage;

export interface StoredItem {
  readonly item: string;
  readonly stored: string;
}

export interface StoredDraft extends StoredItem {
  /** The key is empty for the cells of a table. */
  readonly name: KeyName;
}

/** Stands in place of the window id in the name of a postponed draft. */
export const POSTPONED_OWNER = 'postponed:';
const TEXT_PREFIX = 'ringleaf.draft:';
const CELLS_PREFIX = 'ringleaf.cells:';

export const TEXT_FORMAT: DraftFormat<Draft> = {
  *encode(whole) {
    const { sent: _sent, ...shorter } = whole;
    const { saved: _saved, ...shortest } = shorter;
    for (const draft of [whole, shorter, shortest]) yield JSON.stringify(draft);
  },
  decode(json) {
    const draft = migrateTextDraft(json);
    return isDraft(draft) ? draft : null;
  },
};

export function textPrefix(team: string, { bucket, key }: KeyName): string {
  return TEXT_PREFIX + JSON.stringify([team, bucket, key]);
}

export function cellsPrefix(team: string, bucket: string): string {
  return CELLS_PREFIX + JSON.stringify([team, bucket]);
}

export function parseDraft<T>(format: DraftFormat<T>, stored: string | null): T | null {
  try {
    return stored === null ? null : format.decode(JSON.parse(stored));
  } catch {
    return format.decode(null);
  }
}

/** All drafts of a team, of texts and of tables. */
export function draftsIn(storage: DraftStorage, team: string): readonly StoredDraft[] {
  return [TEXT_PREFIX, CELLS_PREFIX].flatMap((prefix) =>
    readStoredItems(storage, prefix).flatMap(({ item, stored }) => {
      const parts = JSON.parse(item.slice(prefix.length, item.lastIndexOf(']') + 1)) as readonly string[];
      const [itsTeam, bucket = '', key = ''] = parts;
      return itsTeam === team ? [{ item, stored, name: { bucket, key } }] : [];
    }),
  );
}

export function readStoredItems(storage: DraftStorage, prefix: string): readonly StoredItem[] {
  return namesIn(storage).flatMap((item) => {
    const stored = item.startsWith(prefix) ? storage.getItem(item) : null;
    return stored === null ? [] : [{ item, stored }];
  });
}

/** Removes an item unless another window has overwritten it. @returns whether it was removed. */
export function removeIfUnchanged(storage: DraftStorage, { item, stored }: StoredItem): boolean {
  const isUnchanged = storage.getItem(item) === stored;
  if (isUnchanged) storage.removeItem(item);
  return isUnchanged;
}

/** Whether `value` is an object whose named properties are strings. The `optional` ones may be missing. */
export function hasStrings(
  value: unknown,
  required: readonly string[],
  optional: readonly string[] = [],
): value is object {
  if (typeof value !== 'object' || value === null) return false;
  const present = optional.filter((name) => Reflect.get(value, name) !== undefined);
  return [...required, ...present].every((name) => typeof Reflect.get(value, name) === 'string');
}

function isDraft(value: unknown): value is Draft {
  if (!hasStrings(value, ['text', 'contentType', 'context', 'savedType'], ['saved', 'sent'])) return false;
  const held: unknown = Reflect.get(value, 'held') ?? [];
  return Array.isArray(held) && held.every((input) => hasStrings(input, ['field', 'part', 'typed', 'why']));
}
