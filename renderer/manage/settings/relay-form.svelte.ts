/** The switch that makes this device a relay, and its public address. */
import type { Params, RelayInfo } from '../../../main/contract/index.ts';
import { messageOf, type Client } from '../../client/client.ts';

export class RelayForm {
  readonly #client: Pick<Client, 'relay' | 'setRelay'>;
  /** `null` until loaded. */
  info = $state.raw<RelayInfo | null>(null);
  address = $state('');
  busy = $state(false);
  switchError = $state<string | null>(null);
  addressError = $state<string | null>(null);
  readonly isChanged = $derived(this.info !== null && this.address.trim() !== (this.info.address ?? ''));
  /** Counts changes, so that a read which began before one does not undo it. */
  #changes = 0;

  constructor(client: Pick<Client, 'relay' | 'setRelay'>) {
    this.#client = client;
  }

  /** Loads the setting without overwriting what the user is typing. A failed read keeps the last one. */
  async read(): Promise<void> {
    const changes = this.#changes;
    const info = await this.#client.relay({}).catch(() => null);
    if (info !== null && changes === this.#changes && !this.busy) this.#show(info, !this.isChanged);
  }

  async switch(enabled: boolean): Promise<void> {
    this.switchError = await this.#change({ enabled });
  }

  /** Returns whether the address was saved. */
  async saveAddress(): Promise<boolean> {
    if (!this.isChanged || this.busy) return false;
    this.addressError = await this.#change({ enabled: true, address: this.address });
    return this.addressError === null;
  }

  /** Returns the error message, or `null`. */
  async #change(change: Params<'setRelay'>): Promise<string | null> {
    this.busy = true;
    try {
      this.#show(await this.#client.setRelay(change), change.address !== undefined);
      return null;
    } catch (error) {
      return messageOf(error);
    } finally {
      this.#changes += 1;
      this.busy = false;
    }
  }

  #show(info: RelayInfo, replacesAddress: boolean): void {
    this.info = info;
    if (replacesAddress) this.address = info.address ?? '';
  }
}
