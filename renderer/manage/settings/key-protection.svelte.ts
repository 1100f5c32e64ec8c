/** The form that sets the protection of this device's key: none, the keychain, or a passphrase entered twice. */
import type { KeyChoice } from '../../../main/contract/index.ts';
import { action } from '../../client/action.svelte.ts';
import type { Protection } from './access-text.ts';
import type { App } from '../../context/app.svelte.ts';
import { t } from './messages.ts';

export type KeyProtectionPorts = Pick<App, 'status' | 'refreshTeam'> & {
  readonly client: Pick<App['client'], 'protectKey'>;
};

export class KeyProtection {
  readonly #ports: KeyProtectionPorts;
  /** `null` until the user picks an option. */
  #chosen = $state<Protection | null>(null);
  passphrase = $state('');
  again = $state('');
  readonly changing = action(async (choice: Protection) => {
    this.confirmation = '';
    await this.#ports.client.protectKey(this.#call(choice));
    this.passphrase = '';
    this.again = '';
    await this.#ports.refreshTeam();
    this.#chosen = null;
    this.confirmation = t('protectionChanged', { protection: choice });
  });
  /** The confirmation of the last change. */
  confirmation = $state('');

  readonly current: Protection = $derived.by(() => this.#ports.status?.access.key.protectedBy ?? 'nothing');
  readonly choice: Protection = $derived.by(() => this.#chosen ?? this.current);
  readonly differs = $derived(this.again !== '' && this.again !== this.passphrase);
  readonly canChange = $derived.by(
    () =>
      !this.changing.isBusy &&
      (this.choice === 'passphrase'
        ? this.passphrase !== '' && this.again === this.passphrase
        : this.choice !== this.current),
  );

  constructor(ports: KeyProtectionPorts) {
    this.#ports = ports;
  }

  choose(protection: Protection): void {
    this.#chosen = protection;
    this.changing.clearError();
    this.confirmation = '';
  }

  /** Applies the choice. The passphrase fields are cleared on success and kept on failure. */
  async change(): Promise<void> {
    if (this.canChange) await this.changing.run(this.choice);
  }

  #call(choice: Protection): KeyChoice {
    if (choice === 'keychain') return { keychain: true };
    return { passphrase: choice === 'passphrase' ? this.passphrase : null };
  }
}
