/** The state of daily backups, and the backups in their folder. */
import type { Api, BackupState, ListedBackup, Params } from '../../../main/contract/index.ts';
import { messageOf } from '../../client/client.ts';

/** A long run continues in the member, and `refresh()` follows it. */
const WAIT_MS = 1_000;

type BackupsApi = Pick<Api, 'backups' | 'setBackups' | 'stopBackups' | 'runBackup' | 'listBackups'>;

export class BackupSettings {
  readonly #api: BackupsApi;
  readonly #onChange: () => void;
  /** Identifies the state for which `listed` was requested. */
  #listedFor = '';
  state = $state.raw<BackupState | null>(null);
  listed = $state.raw<readonly ListedBackup[]>([]);
  isBusy = $state(false);
  /** The failure of the last request. */
  error = $state<string | null>(null);

  constructor(api: BackupsApi, onChange: () => void) {
    this.#api = api;
    this.#onChange = onChange;
  }

  /** Keeps the previous state if the member does not answer, which a banner reports. */
  async refresh(): Promise<void> {
    const state = await this.#api.backups({}).catch(() => null);
    if (state !== null && !this.isBusy) this.#take(state);
  }

  /** Resolves with false if the member refused the settings. */
  save(choice: Params<'setBackups'>): Promise<boolean> {
    return this.#request(async () => {
      await this.#api.setBackups(choice);
      return this.#api.runBackup({ waitMs: WAIT_MS });
    });
  }

  run(): Promise<boolean> {
    return this.#request(() => this.#api.runBackup({ waitMs: WAIT_MS }));
  }

  switchOff(): Promise<boolean> {
    return this.#request(() => this.#api.stopBackups({}));
  }

  async #request(call: () => Promise<BackupState>): Promise<boolean> {
    if (this.isBusy) return false;
    [this.isBusy, this.error] = [true, null];
    try {
      this.#take(await call());
      this.#onChange();
      return true;
    } catch (error) {
      this.error = messageOf(error);
      return false;
    } finally {
      this.isBusy = false;
    }
  }

  /** Lists the folder only after a change, so that an open page lets the drive sleep. */
  #take(state: BackupState): void {
    this.state = state;
    const version = JSON.stringify([state.dir, state.last?.file, state.error?.code]);
    if (version === this.#listedFor || state.running !== undefined) return;
    this.#listedFor = version;
    void this.#list(version);
  }

  async #list(version: string): Promise<void> {
    const { backups } = await this.#api.listBackups({}).catch(() => ({ backups: [] }));
    if (version === this.#listedFor) this.listed = backups;
  }
}
