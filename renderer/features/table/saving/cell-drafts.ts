/**
 * Changed cells that are not saved outlive the window, as the drafts of notes do: one entry of its storage for each
 * window and folder. Two windows that show one folder so keep apart what each of them owes.
 */
import { newWriteId } from '../../../../main/shared/write-id.ts';
import { rowOf } from '../rows.ts';
import { writtenIn, type FieldChange } from '../save-field.ts';
import { CELLS } from '../../editor/drafts.ts';

export interface DraftPage extends Pick<Window, 'addEventListener' | 'removeEventListener'> {
  readonly localStorage: Pick<Storage, 'length' | 'key' | 'getItem' | 'setItem' | 'removeItem'>;
  /** Without locks where the page came over a network, as to a phone. */
  readonly navigator: { readonly locks?: Pick<LockManager, 'request' | 'query'> };
}

interface CellDraft {
  readonly key: string;
  readonly column: string;
  /** JSON; absent: without the field. */
  readonly written?: string;
  /** The record as it was seen: of a cell that was changed among many, that field alone. */
  readonly text: string;
  readonly context: string;
  readonly isTyped: boolean;
  readonly typed?: string;
}

/** @param isClosing What is typed and not left yet counts as well: another window that opens now would take it for done. */
type Owed = (isClosing: boolean) => readonly FieldChange[];

const PAUSE_MS = 250;

export class CellDrafts {
  readonly #page: DraftPage;
  readonly #folder: string;
  readonly #name: string;
  /** Entries of windows that are gone: what they say is this window's to keep. */
  #adopted: readonly string[] = [];
  #owed: Owed = () => [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #end: () => void = () => undefined;
  /** Held while this window lives: it saves what it owes by itself. */
  readonly #life = new Promise<void>((resolve) => void (this.#end = resolve));
  readonly #onClosing = (): void => this.#keep(this.#owed(true));

  constructor(page: DraftPage, team: string, bucket: string) {
    this.#page = page;
    this.#folder = CELLS + JSON.stringify([team, bucket]);
    this.#name = `${this.#folder}${newWriteId()}`;
    page.addEventListener('pagehide', this.#onClosing);
    void page.navigator.locks?.request(this.#name, () => this.#life);
  }

  close(): void {
    if (this.#timer !== undefined) this.#keep(this.#owed(false));
    this.#page.removeEventListener('pagehide', this.#onClosing);
    this.#end();
  }

  /** What windows that are gone have left, a cell once. It stays in the storage until `keepSoon` has told what became of it. */
  async adopt(): Promise<readonly FieldChange[]> {
    const { localStorage, navigator } = this.#page;
    const { held = [] } = (await navigator.locks?.query()) ?? {};
    const living = new Set(held.map(({ name }) => name));
    const names = Array.from({ length: localStorage.length }, (_, index) => localStorage.key(index) ?? '');
    this.#adopted = names.filter((name) => name.startsWith(this.#folder) && name !== this.#name && !living.has(name));
    const changes = this.#adopted.flatMap((name) => changesIn(localStorage.getItem(name)));
    return [...new Map(changes.map((change) => [JSON.stringify([change.seen.key, change.column]), change])).values()];
  }

  /** After a pause, as many cells may change at once. */
  keepSoon(owed: Owed): void {
    this.#owed = owed;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#keep(owed(false)), PAUSE_MS);
  }

  #keep(owed: readonly FieldChange[]): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const { localStorage } = this.#page;
    const before = [this.#name, ...this.#adopted].map((name) => [name, localStorage.getItem(name)] as const);
    // First, as a storage may have no room for both.
    for (const [name] of before) localStorage.removeItem(name);
    try {
      if (owed.length > 0) localStorage.setItem(this.#name, JSON.stringify(owed.map(draftOf)));
      this.#adopted = [];
    } catch {
      // A full storage is no reason to stop working: the latest changes live in the window only, and those before stay.
      for (const [name, stored] of before) if (stored !== null) localStorage.setItem(name, stored);
    }
  }
}

function draftOf({ seen, column, written, isTyped = false, typed }: FieldChange): CellDraft {
  const before = writtenIn(seen, column);
  const field = before === undefined ? '{}' : `{${JSON.stringify(column)}:${before}}`;
  return {
    key: seen.key,
    column,
    ...(written !== undefined && { written }),
    text: isTyped ? (seen.text ?? '{}') : field,
    context: isTyped ? seen.context : '',
    isTyped,
    ...(typed !== undefined && { typed }),
  };
}

function changesIn(stored: string | null): readonly FieldChange[] {
  try {
    const drafts: unknown = JSON.parse(stored ?? '[]');
    return Array.isArray(drafts) ? drafts.filter(isDraft).flatMap(changeOf) : [];
  } catch {
    return [];
  }
}

function changeOf({ key, column, written, text, context, isTyped, typed }: CellDraft): readonly FieldChange[] {
  const seen = rowOf({ key, text, context, siblings: 1 });
  return seen === undefined ? [] : [{ seen, column, written, isTyped, ...(typed !== undefined && { typed }) }];
}

function isDraft(value: unknown): value is CellDraft {
  if (typeof value !== 'object' || value === null) return false;
  const isTextOrNone = (name: string): boolean => ['string', 'undefined'].includes(typeof Reflect.get(value, name));
  return (
    ['key', 'column', 'text', 'context'].every((name) => typeof Reflect.get(value, name) === 'string') &&
    typeof Reflect.get(value, 'isTyped') === 'boolean' &&
    ['written', 'typed'].every(isTextOrNone)
  );
}
