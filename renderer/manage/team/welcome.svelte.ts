/** State of the form that creates or joins a team. */
import { action } from '../../client/action.svelte.ts';
import type { App } from '../../context/app.svelte.ts';
import { errorOfField } from '../../client/field-error.ts';
import { EncryptionChoice } from './encryption-choice.svelte.ts';
import { InviteReading } from './invite-reading.svelte.ts';

export class Welcome {
  readonly #app: App;
  mode = $state<'create' | 'join'>('create');
  name = $state('');
  /** The user's name, which is optional. */
  person = $state('');
  /** The user's name as saved on this device. */
  #remembered = '';
  invite = $state('');
  readonly reading: InviteReading;
  readonly encryption: EncryptionChoice;
  readonly submission = action(() => this.#submit());
  readonly personError = $derived(errorOfField(this.submission.failure, 'person'));
  /** Any error except one about the user's name. */
  readonly error = $derived(this.personError === null ? this.submission.error : null);
  /** Called once this device is in a team. */
  onDone: () => void = () => undefined;

  readonly ready = $derived((this.mode === 'create' ? this.name : this.invite).trim() !== '');

  /** False while the submission waits for the user's choice about encryption. */
  get isWorking(): boolean {
    return this.submission.isBusy && this.encryption.question === null;
  }

  /** Contains the user's name only if it differs from the saved one. */
  get who(): { readonly person?: string | null } {
    const person = this.person.trim();
    return person === this.#remembered ? {} : { person: person || null };
  }

  constructor(app: App) {
    this.#app = app;
    this.reading = new InviteReading(app.client);
    this.encryption = new EncryptionChoice(app.client);
    void this.#remember();
  }

  choose(mode: 'create' | 'join'): void {
    this.mode = mode;
    this.submission.clearError();
  }

  /** Call when `invite` changes. Clears the previous error. */
  readInvite(): void {
    this.submission.clearError();
    this.reading.read(this.invite);
  }

  async submit(): Promise<void> {
    if (this.ready) await this.submission.run();
  }

  async #submit(): Promise<void> {
    const { hash } = window.location;
    const { who } = this;
    const team = this.mode === 'create' ? { name: this.name.trim() } : { invite: this.invite.trim() };
    if (!(await this.encryption.ask(team))) return;
    if (team.invite === undefined) await this.#app.client.createTeam({ name: team.name, ...who });
    else await this.#app.client.join({ invite: team.invite, ...who });
    await this.#app.refresh();
    // Do not redirect if the user navigated in the meantime. The router learns of a click only after the URL does.
    if (window.location.hash === hash) this.#app.router.replace({ screen: 'keys' });
    this.onDone();
  }

  /** Loads the saved name, keeping anything typed in the meantime. `rename({})` changes nothing. */
  async #remember(): Promise<void> {
    const { person } = await this.#app.client.rename({}).catch(() => ({ person: null }));
    this.#remembered = person ?? '';
    if (this.person === '') this.person = this.#remembered;
  }
}
