/** The access that an invitation or a pairing is about to grant. */
import type { Access } from '../../../main/contract/index.ts';
import type { App } from '../../context/app.svelte.ts';

export class Grant {
  readonly #app: Pick<App, 'status'>;
  #chosen = $state<Access>();

  constructor(app: Pick<App, 'status'>) {
    this.#app = app;
  }

  /** Defaults to `editor`, or to `admin` while access is off. */
  get access(): Access {
    return this.#chosen ?? (this.#isOn ? 'editor' : 'admin');
  }

  set access(access: Access) {
    this.#chosen = access;
  }

  /** False if access has to be switched on first. */
  get isPossible(): boolean {
    return this.#isOn || this.access === 'admin';
  }

  get #isOn(): boolean {
    return this.#app.status?.teamAccess.enabled === true;
  }
}
