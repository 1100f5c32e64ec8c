/** The switch that makes this device a relay, and its public address. */
import type { Params, RelayInfo } from '../../../main/contract/index.ts';
import { action } from '../../client/action.svelte.ts';
import type { Client } from '../../client/client.ts';

export class RelayForm {
  readonly #client: Pick<Client, 'relay' | 'setRelay'>;
  /** `null` until loaded. */
  info = $state.raw<RelayInfo | null>(null);
  address = $state('');
  readonly switching = action((enabled: boolean) => this.#change({ enabled }));
  readonly saving = action(() => this.#change({ enabled: true, address: this.address }));
  /** Counts changes, so that a read which began before one does not undo it. */
  #changes = 0;

  constructor(client: Pick<Client, 'relay' | 'setRelay'>) {
    this.#client = client;
  }

  get busy(): boolean {
    return this.switching.isBusy || this.saving.isBusy;
  }

  /** Not `$derived`, because an answer may arrive after the form has closed. */
  get isChanged(): boolean {
    return this.info !== null && this.address.trim() !== (this.info.address ?? '');
  }

  /** Loads the setting without overwriting what the user is typing. A failed read keeps the last one. */
  async read(): Promise<void> {
    const changes = this.#changes;
    const info = await this.#client.relay({}).catch(() => null);
    if (info !== null && changes === this.#changes && !this.busy) this.#show(info, !this.isChanged);
  }

  /** Returns whether the address was saved. */
  async saveAddress(): Promise<boolean> {
    return this.isChanged && !this.busy && (await this.saving.run());
  }

  async #change(change: Params<'setRelay'>): Promise<void> {
    const info = await this.#client.setRelay(change).finally(() => (this.#changes += 1));
    this.#show(info, change.address !== undefined);
  }

  #show(info: RelayInfo, replacesAddress: boolean): void {
    this.info = info;
    if (replacesAddress) this.address = info.address ?? '';
  }
}
