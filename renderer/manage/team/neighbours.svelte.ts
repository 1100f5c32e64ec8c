/** Polls for nearby teams while this device has none, and asks one of them to admit it. */
import type { NeighbourInfo, NeighboursInfo } from '../../../main/contract/index.ts';
import { displayMessageOf, type Client } from '../../client/client.ts';
import { LiveQuery, type QueryEvents } from '../../client/live-query.svelte.ts';
import type { EncryptionChoice } from './encryption-choice.svelte.ts';

type NeighbourClient = Pick<Client, 'neighbours' | 'askNeighbour' | 'confirmWords' | 'stopAsking'>;

/** Polling also keeps the member's discovery running. */
const POLL_MS = 1_000;
const NOBODY: NeighboursInfo = { isLooking: false, neighbours: [], asked: null };

export class Neighbours {
  readonly #client: NeighbourClient;
  readonly #encryption: EncryptionChoice;
  /** Its errors are not shown, because the call fails while joining or disconnected. */
  readonly query: LiveQuery<NeighboursInfo>;
  /** The error if the request could not even be started. */
  error = $state<string | null>(null);

  constructor(app: QueryEvents & { readonly client: NeighbourClient }, encryption: EncryptionChoice) {
    this.#encryption = encryption;
    this.#client = app.client;
    this.query = new LiveQuery(app, () => app.client.neighbours({}), { everyMs: POLL_MS });
  }

  get info(): NeighboursInfo {
    return this.query.value ?? NOBODY;
  }

  /**
   * True if another host advertises the same team and user names. Only the verification words distinguish the two
   * hosts.
   */
  isDuplicate({ id, team, person }: NeighbourInfo): boolean {
    return this.info.neighbours.some((other) => other.id !== id && other.team === team && other.person === person);
  }

  /** @param who The user's name, if it has changed. */
  async ask({ id, team }: Pick<NeighbourInfo, 'id' | 'team'>, who: { readonly person?: string | null }): Promise<void> {
    this.error = null;
    try {
      if (!(await this.#encryption.ask({ name: team }))) return;
      this.query.set(await this.#client.askNeighbour({ id, confirms: true, ...who }));
    } catch (error) {
      await this.query.refresh();
      if (this.info.asked === null) this.error = displayMessageOf(error);
    }
  }

  /** Confirms that the verification words match. */
  async confirm(): Promise<void> {
    this.query.set(await this.#client.confirmWords({}).catch(() => this.info));
  }

  async stop(): Promise<void> {
    this.query.set(await this.#client.stopAsking({}).catch(() => this.info));
  }
}
