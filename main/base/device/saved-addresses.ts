/**
 * Peer addresses that the user entered at run time. Like `--peer`, they are dialled at every start. They are saved in
 * the store, so they stay with their team.
 */
import * as v from 'valibot';
import { ADDRESS_BYTES_MAX } from '../../../p2p/bounds.ts';
import type { Store } from '../../../p2p/index.ts';
import { type SavedRows, savedRows, valueOf } from '../runtime/saved.ts';

const ROW = 'kept-addresses';
const ADDRESSES_MAX = 16;
const form = v.pipe(v.array(v.pipe(v.string(), v.maxLength(ADDRESS_BYTES_MAX))), v.maxLength(ADDRESSES_MAX));

export class SavedAddresses {
  readonly #rows: SavedRows<string[]>;
  #addresses: readonly string[];

  private constructor(rows: SavedRows<string[]>, addresses: readonly string[]) {
    this.#rows = rows;
    this.#addresses = addresses;
  }

  static async open(store: Store): Promise<SavedAddresses> {
    const rows = savedRows(store, '', { schema: form });
    // An unreadable row is ignored, so that the member can still start.
    return new SavedAddresses(rows, valueOf(await rows.read(ROW)) ?? []);
  }

  get all(): readonly string[] {
    return this.#addresses;
  }

  /** Adds an address. Returns the oldest address if that was evicted to make room. */
  async add(address: string): Promise<string | undefined> {
    const others = this.#addresses.filter((one) => one !== address);
    const oldest = others.length >= ADDRESSES_MAX ? others[0] : undefined;
    await this.#set([...others.filter((one) => one !== oldest), address]);
    return oldest;
  }

  async forget(address: string): Promise<void> {
    if (this.#addresses.includes(address)) await this.#set(this.#addresses.filter((one) => one !== address));
  }

  async #set(addresses: string[]): Promise<void> {
    await this.#rows.put(ROW, addresses);
    this.#addresses = addresses;
  }
}
