/** Lists, adds and revokes the phones that may use this device. */
import type { Api, NewPhone, PhoneInfo, Phones } from '../../../main/contract/index.ts';
import { messageOf } from '../../client/client.ts';

export type PhonePorts = Pick<Api, 'phones' | 'addPhone' | 'changePhone' | 'removePhone'>;

export class PhoneList {
  readonly #api: PhonePorts;
  /** `null` until the first response. */
  all = $state.raw<Phones | null>(null);
  error = $state<string | null>(null);
  /** The id of the phone being changed or revoked. */
  busy = $state<string | null>(null);

  constructor(api: PhonePorts) {
    this.#api = api;
  }

  async refresh(): Promise<void> {
    try {
      this.all = await this.#api.phones({});
      this.error = null;
    } catch (error) {
      this.error = messageOf(error);
    }
  }

  revoke({ phoneId }: PhoneInfo): Promise<void> {
    return this.#change(phoneId, () => this.#api.removePhone({ phoneId }));
  }

  setReadOnly({ phoneId }: PhoneInfo, readOnly: boolean): Promise<void> {
    return this.#change(phoneId, () => this.#api.changePhone({ phoneId, readOnly }));
  }

  /** Reloads the list on failure, because the phone's key may have expired. */
  async #change(phoneId: string, call: () => Promise<Phones>): Promise<void> {
    if (this.busy !== null) return;
    this.busy = phoneId;
    try {
      this.all = await call();
      this.error = null;
    } catch (error) {
      await this.refresh();
      this.error = messageOf(error);
    } finally {
      this.busy = null;
    }
  }
}

export class PhoneAdding {
  readonly #api: PhonePorts;
  name = $state('');
  /** The address that the phone will connect to. An empty string selects the most likely one. */
  host = $state('');
  readOnly = $state(false);
  made = $state.raw<NewPhone | null>(null);
  busy = $state(false);
  error = $state<string | null>(null);

  constructor(api: PhonePorts, name: string) {
    this.#api = api;
    this.name = name;
  }

  async open(): Promise<void> {
    const name = this.name.trim();
    if (this.busy || name === '') return;
    this.busy = true;
    this.error = null;
    try {
      this.made = await this.#api.addPhone({
        name,
        ...(this.host !== '' && { host: this.host }),
        ...(this.readOnly && { readOnly: true }),
      });
    } catch (error) {
      this.error = messageOf(error);
    } finally {
      this.busy = false;
    }
  }

  /** Returns the phone that scanned the displayed code, if any. */
  connectedPhone(phones: Phones | null): PhoneInfo | undefined {
    return phones?.phones.find(({ phoneId, seenAt }) => phoneId === this.made?.phoneId && seenAt !== null);
  }
}
