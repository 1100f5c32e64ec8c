/** Lists, adds and revokes the phones that may use this device. */
import type { Api, NewPhone, PhoneInfo, Phones } from '../../../main/contract/index.ts';
import { messageOf } from '../../client/client.ts';

export type PhonePorts = Pick<Api, 'phones' | 'addPhone' | 'removePhone'>;

export class PhoneList {
  readonly #api: PhonePorts;
  /** `null` until the first response. */
  all = $state.raw<Phones | null>(null);
  error = $state<string | null>(null);
  /** The id of the phone being revoked. */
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

  /** Reloads the list on failure, because the phone's key may have expired. */
  async revoke({ phoneId }: PhoneInfo): Promise<void> {
    if (this.busy !== null) return;
    this.busy = phoneId;
    try {
      this.all = await this.#api.removePhone({ phoneId });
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
      this.made = await this.#api.addPhone({ name, ...(this.host !== '' && { host: this.host }) });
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
