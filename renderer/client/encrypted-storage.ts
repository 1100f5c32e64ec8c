/**
 * The window's storage on a device that is or was encrypted. An item can be stored in several forms: plain, or encrypted
 * with one of the keys. Reads accept every form, so an item that cannot be converted yet is not lost.
 *
 * A write removes all other forms that the window knows. If two forms exist, a window that lacked the later key has
 * written last, so the earlier form wins.
 */
import type { WindowKeys } from '../../main/contract/device/desktop.ts';
import { ItemCipher } from './item-cipher.ts';
import { LAST_ROUTE_KEY, perTeam } from './preconnect.ts';
import { rewriteStorage } from './rewrite-storage.ts';
import { namesIn, PREFERENCES, RECENT_ITEM, UPLOADS_ITEM, type ItemStorage } from './storage-items.ts';

/** `undefined` is the plain form. */
type Form = ItemCipher | undefined;

export class EncryptedStorage implements ItemStorage {
  #raw: ItemStorage;
  /** The oldest first. */
  #ciphers: readonly ItemCipher[] = [];
  #current: Form;
  /** The arguments of the last `use`. */
  #applied = '';
  /** Plain names by stored name. */
  readonly #names = new Map<string, string>();

  constructor(raw: ItemStorage) {
    this.#raw = raw;
  }

  get length(): number {
    return this.#raw.length;
  }

  /** Returns the stored name of an item that is unreadable or superseded by another form. */
  key(index: number): string | null {
    const stored = this.#raw.key(index);
    const name = stored === null ? undefined : this.#decryptName(stored);
    return name !== undefined && this.#storedNames(name)[0] === stored ? name : stored;
  }

  getItem(name: string): string | null {
    for (const form of this.#forms(name)) {
      const value = this.#read(form, name);
      if (value !== null) return value;
    }
    return null;
  }

  setItem(name: string, value: string): void {
    const form = PREFERENCES.test(name) ? undefined : this.#current;
    const [target, stored] = [storedName(form, name), form?.encrypt(name, value) ?? value];
    const others = this.#storedNames(name).filter((other) => other !== target);
    try {
      this.#raw.setItem(target, stored);
    } catch {
      this.#replace(others, target, stored);
    }
    this.#remove(name, others);
  }

  removeItem(name: string): void {
    this.#remove(name, this.#storedNames(name));
  }

  /**
   * Sets the keys, and converts the items of this window's team.
   * @param otherWindows The ids of the other open windows. Each converts its own drafts, which it may be writing now.
   */
  async use(keys: WindowKeys, team: string | undefined, otherWindows: readonly string[]): Promise<void> {
    const applied = JSON.stringify([keys, team, otherWindows]);
    if (applied === this.#applied) return;
    this.#applied = applied;
    const former = keys.former.filter((key) => key !== keys.current).map((key) => new ItemCipher(key));
    const current = (this.#current = keys.current === null ? undefined : new ItemCipher(keys.current));
    this.#ciphers = current ? [...former, current] : former;
    for (const cipher of former) this.#raw.removeItem(erasedItem(cipher));
    for (const stored of namesIn(this.#raw)) {
      const name = this.#decryptName(stored) ?? (belongsTo(team, stored) ? stored : undefined);
      if (name === undefined || name === RECENT_ITEM || stored === storedName(current, name)) continue;
      const value = otherWindows.some((id) => name.includes(id)) ? null : this.getItem(name);
      if (value !== null) unlessFull(() => this.setItem(name, value));
    }
    unlessFull(() => this.#convertRecent(team));
    if (current === undefined || this.#raw.getItem(erasedItem(current)) !== null) return;
    if (await rewriteStorage(this.#raw, (storage) => (this.#raw = storage)))
      unlessFull(() => this.#raw.setItem(erasedItem(current), ''));
  }

  /** Moves the team's recent pages out of the list that unencrypted teams share, or back into it. */
  #convertRecent(team: string | undefined): void {
    const plain = visitsIn(this.#raw.getItem(RECENT_ITEM));
    const own = plain.filter((visit) => this.#current === undefined || visit?.team === team);
    const encrypted = this.#ciphers.flatMap((cipher) => visitsIn(this.#read(cipher, RECENT_ITEM)));
    if (this.#current && own.length > 0) {
      this.#raw.setItem(RECENT_ITEM, JSON.stringify(plain.filter((visit) => !own.includes(visit))));
      this.#raw.removeItem(erasedItem(this.#current));
    }
    const visits = new Set([...encrypted, ...own].map((visit) => JSON.stringify(visit)));
    if (visits.size > 0) this.setItem(RECENT_ITEM, `[${[...visits].join()}]`);
  }

  /** Frees the space of the `others` for an item. Restores them if the item still does not fit. */
  #replace(others: readonly string[], target: string, stored: string): void {
    const removed = others.map((other) => [other, this.#raw.getItem(other) ?? ''] as const);
    for (const other of others) this.#raw.removeItem(other);
    try {
      this.#raw.setItem(target, stored);
    } catch (error) {
      for (const item of removed) this.#raw.setItem(...item);
      throw error;
    }
  }

  #remove(name: string, storedNames: readonly string[]): void {
    if (this.#current && storedNames.includes(name) && !PREFERENCES.test(name))
      this.#raw.removeItem(erasedItem(this.#current));
    for (const stored of storedNames) this.#raw.removeItem(stored);
  }

  #forms(name: string): readonly Form[] {
    return name === RECENT_ITEM && this.#current ? this.#ciphers : [undefined, ...this.#ciphers];
  }

  /** The stored names of the forms that exist. */
  #storedNames(name: string): readonly string[] {
    return this.#forms(name)
      .map((form) => storedName(form, name))
      .filter((stored) => this.#raw.getItem(stored) !== null);
  }

  #read(form: Form, name: string): string | null {
    const stored = this.#raw.getItem(storedName(form, name));
    return form ? (form.decrypt(form.storedName(name), stored)?.value ?? null) : stored;
  }

  #decryptName(stored: string): string | undefined {
    const cipher = this.#ciphers.find(({ prefix }) => stored.startsWith(prefix));
    const name = cipher && (this.#names.get(stored) ?? cipher.decrypt(stored, this.#raw.getItem(stored))?.name);
    if (name !== undefined) this.#names.set(stored, name);
    return name;
  }
}

function storedName(form: Form, name: string): string {
  return form?.storedName(name) ?? name;
}

/** This item exists while the desktop app's files hold no removed plain item of the cipher's team. */
function erasedItem({ prefix }: ItemCipher): string {
  return `${prefix}erased`;
}

/** Teams share the storage. Encrypting the item of another team would hide it from that team's window. */
function belongsTo(team: string | undefined, name: string): boolean {
  if (name === perTeam(LAST_ROUTE_KEY) || name.startsWith(`${perTeam(UPLOADS_ITEM)}:`)) return true;
  return team !== undefined && /^[^:]+:(?:\[")?([^"]*)/.exec(name)?.[1] === team;
}

function visitsIn(stored: string | null): readonly ({ readonly team?: unknown } | null)[] {
  try {
    const visits: unknown = JSON.parse(stored ?? '[]');
    return Array.isArray(visits) ? visits : [];
  } catch {
    return [];
  }
}

function unlessFull(write: () => void): void {
  try {
    write();
  } catch {
    // The item keeps its form until its next write, or until a window opens.
  }
}
