/** The form for the names of this device and its user. */
import type { Params } from '../../../main/contract/index.ts';
import { personKey } from '../../../main/shared/people/names.ts';
import { action } from '../../client/action.svelte.ts';
import type { Client } from '../../client/client.ts';
import { errorOfField } from '../../client/field-error.ts';

export interface OwnNamesInit {
  readonly client: Pick<Client, 'rename'>;
  readonly onSaved: () => void;
}

export class OwnNamesForm {
  readonly #init: OwnNamesInit;
  name = $state('');
  person = $state('');
  suggested = $state<string | null>(null);
  readonly request = action(async (change: Params<'rename'>) => {
    const { name, person } = await this.#init.client.rename(change);
    const isTyping = Object.keys(change).length === 0 && this.isChanged;
    this.#known = { name, person: person ?? '' };
    if (isTyping) return;
    this.name = name;
    this.person = person ?? '';
  });
  readonly personError = $derived(errorOfField(this.request.failure, 'person'));
  readonly nameError = $derived(errorOfField(this.request.failure, 'name'));
  /** The saved names, without `visible()` applied. `null` until loaded. */
  #known = $state.raw<{ readonly name: string; readonly person: string } | null>(null);

  readonly isKnown = $derived(this.#known !== null);

  constructor(init: OwnNamesInit) {
    this.#init = init;
  }

  /** Not `$derived`, because an answer may arrive after the form has closed. */
  get isChanged(): boolean {
    return this.#known !== null && Object.keys(this.#change).length > 0;
  }

  /** The saved user name, if saving replaces it with another. */
  get replacedPerson(): string | null {
    return typeof this.#change.person === 'string' && this.#known?.person ? this.#known.person : null;
  }

  /** An empty device name is ignored. An empty user name clears it. */
  get #change(): Params<'rename'> {
    const name = this.name.trim();
    const person = this.person.trim();
    return {
      ...(name !== '' && name !== this.#known?.name && { name }),
      ...(person !== this.#known?.person && { person: person || null }),
    };
  }

  /** Loads the saved names without overwriting what the user is typing. */
  async read(): Promise<void> {
    await this.request.run({});
  }

  /** Fills in the user's current name, if it was corrected on another computer. Typed text stays. */
  suggest(current: string): void {
    const saved = this.#known?.person ?? '';
    if (this.person !== saved && this.person !== this.suggested) return;
    this.suggested = personKey(current) === personKey(saved) ? null : current;
    this.person = this.suggested ?? saved;
  }

  async save(answer: Pick<Params<'rename'>, 'samePerson'> = {}): Promise<void> {
    if (this.isChanged && (await this.request.run({ ...this.#change, ...answer }))) this.#init.onSaved();
  }
}
