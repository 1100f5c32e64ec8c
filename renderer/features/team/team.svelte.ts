/** Getting into a team. */
import type { App } from '../../context/app.svelte.ts';
import { messageOf } from '../../client/client.ts';
import { errorOfField } from '../../client/field-error.ts';
import { InviteReading } from './invite-reading.svelte.ts';

export class Welcome {
  readonly #app: App;
  mode = $state<'create' | 'join'>('create');
  name = $state('');
  /** The person who comes in; may stay empty. */
  person = $state('');
  /** The name that this device has from an earlier time. */
  #remembered = '';
  invite = $state('');
  readonly reading: InviteReading;
  busy = $state(false);
  #failure = $state.raw<unknown>(null);
  readonly personError = $derived(this.#failure === null ? null : errorOfField(this.#failure, 'person'));
  /** The refusal, unless it is about the person. */
  readonly error = $derived(this.#failure !== null && this.personError === null ? messageOf(this.#failure) : null);
  /** Called once this device is in a team. */
  onDone: () => void = () => undefined;

  readonly ready = $derived((this.mode === 'create' ? this.name : this.invite).trim() !== '');

  /** The person, if it is another one than this device knows. */
  get who(): { readonly person?: string | null } {
    const person = this.person.trim();
    return person === this.#remembered ? {} : { person: person || null };
  }

  constructor(app: App) {
    this.#app = app;
    this.reading = new InviteReading(app.client);
    void this.#remember();
  }

  choose(mode: 'create' | 'join'): void {
    this.mode = mode;
    this.#failure = null;
  }

  /** Call when `invite` has changed. What was wrong with the former one is not wrong with this. */
  readInvite(): void {
    this.#failure = null;
    this.reading.read(this.invite);
  }

  async submit(): Promise<void> {
    if (!this.ready || this.busy) return;
    this.busy = true;
    this.#failure = null;
    const { route } = this.#app.router;
    const { who } = this;
    try {
      if (this.mode === 'create') await this.#app.client.createTeam({ name: this.name.trim(), ...who });
      else await this.#app.client.join({ invite: this.invite.trim(), ...who });
      await this.#app.refresh();
      // Whoever went somewhere meanwhile stays there.
      if (this.#app.router.route === route) this.#app.router.replace({ screen: 'keys' });
      this.onDone();
    } catch (error) {
      this.#failure = error;
    } finally {
      this.busy = false;
    }
  }

  /** Asks without changing anything; what somebody has typed meanwhile stays. */
  async #remember(): Promise<void> {
    const { person } = await this.#app.client.rename({}).catch(() => ({ person: null }));
    this.#remembered = person ?? '';
    if (this.person === '') this.person = this.#remembered;
  }
}
