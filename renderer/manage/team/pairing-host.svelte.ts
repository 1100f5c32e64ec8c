/** The admitting side of pairing: whether it is open, and which device is asking. All screens share this state. */
import type { Access, DoorInfo } from '../../../main/contract/index.ts';
import { writerAt, writerShort } from '../../client/writer.ts';
import { isCode, messageOf, type Client } from '../../client/client.ts';
import { createContext } from 'svelte';

type DoorClient = Pick<Client, 'door' | 'openDoor' | 'closeDoor' | 'answerDoor'>;

const CLOSED: DoorInfo = { openUntil: null, asking: null };

export class PairingHost {
  readonly #client: DoorClient;
  info = $state.raw<DoorInfo>(CLOSED);
  /** The error from the last action, or `null`. */
  error = $state<string | null>(null);
  busy = $state(false);

  constructor(client: DoorClient) {
    this.#client = client;
  }

  /** Fetches the pairing state. Call on each `door` event. */
  async refresh(): Promise<void> {
    try {
      this.info = await this.#client.door({});
    } catch (error) {
      if (isCode(error, 'NO_TEAM')) this.info = CLOSED;
    }
  }

  open(): Promise<void> {
    return this.#do(() => this.#client.openDoor({}));
  }

  close(): Promise<void> {
    return this.#do(() => this.#client.closeDoor({}));
  }

  /** Returns the short name of the admitted user, or `null` if nobody was admitted. */
  async answer(isWelcome: boolean, access?: Access): Promise<string | null> {
    const { asking } = this.info;
    if (asking === null) return null;
    await this.#do(() =>
      this.#client.answerDoor({
        member: asking.memberId,
        isWelcome,
        ...(isWelcome && access !== undefined && { access }),
      }),
    );
    return isWelcome && this.error === null ? writerShort(writerAt(asking)) : null;
  }

  async #do(change: () => Promise<DoorInfo>): Promise<void> {
    this.busy = true;
    this.error = null;
    try {
      this.info = await change();
    } catch (error) {
      this.error = messageOf(error);
    } finally {
      this.busy = false;
      await this.refresh();
    }
  }
}

export const [getPairingHost, setPairingHost] = createContext<PairingHost>();
