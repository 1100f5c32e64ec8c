/** Polls for nearby teams while this device has none, and asks one of them to admit it. */
import type { NeighbourInfo, NeighboursInfo } from '../../../main/contract/index.ts';
import { messageOf, type Client } from '../../client/client.ts';

type NeighbourClient = Pick<Client, 'neighbours' | 'askNeighbour' | 'confirmWords' | 'stopAsking'>;

/** Polling also keeps the member's discovery running. */
const POLL_MS = 1_000;
const NOBODY: NeighboursInfo = { isLooking: false, neighbours: [], asked: null };

export class Neighbours {
  readonly #client: NeighbourClient;
  readonly #timer: ReturnType<typeof setInterval>;
  info = $state.raw<NeighboursInfo>(NOBODY);
  /** The error if the request could not even be started. */
  error = $state<string | null>(null);

  constructor(client: NeighbourClient) {
    this.#client = client;
    this.#timer = setInterval(() => void this.#refresh(), POLL_MS);
    void this.#refresh();
  }

  /**
   * True if another host advertises the same team and user names. Only the verification words distinguish the two
   * hosts.
   */
  isDuplicate({ id, team, person }: NeighbourInfo): boolean {
    return this.info.neighbours.some((other) => other.id !== id && other.team === team && other.person === person);
  }

  /** @param who The user's name, if it has changed. */
  async ask({ id }: Pick<NeighbourInfo, 'id'>, who: { readonly person?: string | null }): Promise<void> {
    this.error = null;
    try {
      this.info = await this.#client.askNeighbour({ id, confirms: true, ...who });
    } catch (error) {
      await this.#refresh();
      if (this.info.asked === null) this.error = messageOf(error);
    }
  }

  /** Confirms that the verification words match. */
  async confirm(): Promise<void> {
    this.info = await this.#client.confirmWords({}).catch(() => this.info);
  }

  async stop(): Promise<void> {
    this.info = await this.#client.stopAsking({}).catch(() => this.info);
  }

  close(): void {
    clearInterval(this.#timer);
  }

  /** Keeps the previous result if the call fails, as it does while joining or disconnected. */
  async #refresh(): Promise<void> {
    this.info = await this.#client.neighbours({}).catch(() => this.info);
  }
}
