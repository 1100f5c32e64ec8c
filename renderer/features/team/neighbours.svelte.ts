/** Teams nearby, for a device that is in none: the list fills by itself, and one of them is asked. */
import type { NeighbourInfo, NeighboursInfo } from '../../../main/contract/index.ts';
import { messageOf, type Client } from '../../client/client.ts';

type NeighbourClient = Pick<Client, 'neighbours' | 'askNeighbour' | 'confirmWords' | 'stopAsking'>;

/** The member goes on looking while it is asked. */
const LOOK_EVERY_MS = 1_000;
const NOBODY: NeighboursInfo = { isLooking: false, neighbours: [], asked: null };

export class Neighbours {
  readonly #client: NeighbourClient;
  readonly #timer: ReturnType<typeof setInterval>;
  info = $state.raw<NeighboursInfo>(NOBODY);
  /** Why a neighbour could not be asked at all. */
  error = $state<string | null>(null);

  constructor(client: NeighbourClient) {
    this.#client = client;
    this.#timer = setInterval(() => void this.#look(), LOOK_EVERY_MS);
    void this.#look();
  }

  /** Those that give the same names as another: only the words tell them apart. */
  isDouble({ id, team, person }: NeighbourInfo): boolean {
    return this.info.neighbours.some((other) => other.id !== id && other.team === team && other.person === person);
  }

  /** @param who The person who comes in, if that has changed. */
  async ask({ id }: Pick<NeighbourInfo, 'id'>, who: { readonly person?: string | null }): Promise<void> {
    this.error = null;
    try {
      this.info = await this.#client.askNeighbour({ id, confirms: true, ...who });
    } catch (error) {
      await this.#look();
      if (this.info.asked === null) this.error = messageOf(error);
    }
  }

  /** The person has compared the words. */
  async confirm(): Promise<void> {
    this.info = await this.#client.confirmWords({}).catch(() => this.info);
  }

  async stop(): Promise<void> {
    this.info = await this.#client.stopAsking({}).catch(() => this.info);
  }

  close(): void {
    clearInterval(this.#timer);
  }

  /** While this device comes in, and while the member is away, the last answer stays. */
  async #look(): Promise<void> {
    this.info = await this.#client.neighbours({}).catch(() => this.info);
  }
}
