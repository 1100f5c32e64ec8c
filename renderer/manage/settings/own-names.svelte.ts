/** The form for the names of this device and its user. */
import type { Params } from '../../../main/contract/index.ts';
import { messageOf, type Client } from '../../client/client.ts';
import { errorOfField } from '../../client/field-error.ts';

export interface OwnNamesInit {
  readonly client: Pick<Client, 'rename'>;
  readonly onSaved: () => void;
}

export class OwnNames {
  readonly #init: OwnNamesInit;
  name = $state('');
  person = $state('');
  busy = $state(false);
  #failure = $state.raw<unknown>(null);
  readonly error = $derived(this.#failure === null ? null : messageOf(this.#failure));
  readonly personError = $derived(errorOfField(this.#failure, 'person'));
  readonly nameError = $derived(errorOfField(this.#failure, 'name'));
  /** The saved names, without `visible()` applied. `null` until loaded. */
  #known = $state.raw<{ readonly name: string; readonly person: string } | null>(null);

  readonly isKnown = $derived(this.#known !== null);
  /** An empty device name is ignored. An empty user name clears it. */
  readonly #change: Params<'rename'> = $derived.by(() => {
    const [name, person] = [this.name.trim(), this.person.trim()];
    return {
      ...(name !== '' && name !== this.#known?.name && { name }),
      ...(person !== this.#known?.person && { person: person || null }),
    };
  });
  readonly isChanged = $derived(this.#known !== null && Object.keys(this.#change).length > 0);

  constructor(init: OwnNamesInit) {
    this.#init = init;
  }

  /** Loads the saved names without overwriting what the user is typing. */
  async read(): Promise<void> {
    await this.#attempt({});
  }

  async save(): Promise<void> {
    if (!this.isChanged || this.busy) return;
    if (await this.#attempt(this.#change)) this.#init.onSaved();
  }

  async #attempt(change: Params<'rename'>): Promise<boolean> {
    this.busy = true;
    try {
      const { name, person } = await this.#init.client.rename(change);
      const isTyping = Object.keys(change).length === 0 && this.isChanged;
      this.#known = { name, person: person ?? '' };
      if (!isTyping) [this.name, this.person] = [name, person ?? ''];
      this.#failure = null;
      return true;
    } catch (error) {
      this.#failure = error;
      return false;
    } finally {
      this.busy = false;
    }
  }
}
