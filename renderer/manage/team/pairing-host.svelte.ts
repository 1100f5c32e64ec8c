/** The admitting side of pairing: whether it is open, and which device is asking. All screens share this state. */
import type { Access, DoorInfo } from '../../../main/contract/index.ts';
import { action } from '../../client/action.svelte.ts';
import { writerOfMember, writerShort } from '../../client/writer.ts';
import { isCode, type Client } from '../../client/client.ts';
import { createContext } from 'svelte';

type DoorClient = Pick<Client, 'door' | 'openDoor' | 'closeDoor' | 'answerDoor'>;

const CLOSED: DoorInfo = { openUntil: null, asking: null };

export class PairingHostState {
  readonly #client: DoorClient;
  info = $state.raw<DoorInfo>(CLOSED);
  readonly change = action(async (call: () => Promise<DoorInfo>) => (this.info = await call()));

  constructor(client: DoorClient) {
    this.#client = client;
  }

  get isActive(): boolean {
    return this.info.openUntil !== null || this.info.asking !== null;
  }

  /** Fetches the pairing state. Call on each `door` event. */
  async refresh(): Promise<void> {
    try {
      this.info = await this.#client.door({});
    } catch (error) {
      if (isCode(error, 'NO_TEAM')) this.info = CLOSED;
    }
  }

  async open(): Promise<void> {
    await this.#do(() => this.#client.openDoor({}));
  }

  async close(): Promise<void> {
    await this.#do(() => this.#client.closeDoor({}));
  }

  /** Returns the short name of the admitted user, or `null` if nobody was admitted. */
  async answer(isWelcome: boolean, access?: Access): Promise<string | null> {
    const { asking } = this.info;
    if (asking === null) return null;
    const isAnswered = await this.#do(() =>
      this.#client.answerDoor({
        member: asking.memberId,
        isWelcome,
        ...(isWelcome && access !== undefined && { access }),
      }),
    );
    return isWelcome && isAnswered ? writerShort(writerOfMember(asking)) : null;
  }

  #do(call: () => Promise<DoorInfo>): Promise<boolean> {
    return this.change.run(call).finally(() => this.refresh());
  }
}

export const [getPairingHost, setPairingHost] = createContext<PairingHostState>();
