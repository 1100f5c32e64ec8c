/**
 * Peer addresses that the user entered at run time. Like `--peer`, they are dialled at every start. They are saved in
 * the store, so they stay with their team.
 */
import * as v from 'valibot';
import { ADDRESS_BYTES_MAX } from '../../../p2p/bounds.ts';
import type { Store, Mutation } from '../../../p2p/index.ts';
import { type SavedRows, savedRows } from '../runtime/saved.ts';
import type { Log } from '../runtime/scope.ts';

const ROW = 'kept-addresses';
const ARCHIVED = `unreadable-${ROW}-`;
const ADDRESSES_MAX = 16;
const form = v.pipe(v.array(v.pipe(v.string(), v.maxLength(ADDRESS_BYTES_MAX))), v.maxLength(ADDRESSES_MAX));

export class SavedAddresses {
  readonly #store: Store;
  readonly #rows: SavedRows<string[]>;
  #addresses: readonly string[] = [];
  /** Copies an unreadable row to a free name, in the commit that replaces it. */
  #archive: readonly Mutation[] = [];

  private constructor(store: Store) {
    this.#store = store;
    this.#rows = savedRows(store, '', { schema: form });
  }

  /** The member starts without the addresses of an unreadable row. */
  static async open(store: Store, log: Log): Promise<SavedAddresses> {
    const saved = new SavedAddresses(store);
    const read = await saved.#rows.read(ROW);
    if ('value' in read) saved.#addresses = read.value;
    else if (read.problem !== 'missing') {
      log('warn', 'The saved addresses cannot be read.', { row: ROW });
      const name = `${ARCHIVED}${(await store.meta(ARCHIVED)).length + 1}`;
      saved.#archive = (await store.meta(ROW)).map(({ bytes }) => ({ kind: 'meta', name, bytes }));
    }
    return saved;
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
    await this.#store.commit([...this.#archive, this.#rows.mutation(ROW, addresses)]);
    this.#archive = [];
    this.#addresses = addresses;
  }
}
