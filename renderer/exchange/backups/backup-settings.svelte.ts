/** The state of daily backups, and the backups in their folder. */
import type { Api, BackupState, ListedBackup, Params } from '../../../main/contract/index.ts';
import { action } from '../../client/action.svelte.ts';

/** A long run continues in the member, and `refresh()` follows it. */
const WAIT_MS = 1_000;

type BackupsApi = Pick<
  Api,
  'backups' | 'setBackups' | 'stopBackups' | 'runBackup' | 'answerPlainBackups' | 'listBackups'
>;

export class BackupSettings {
  readonly #api: BackupsApi;
  readonly #onChange: () => void;
  /** Identifies the state for which `listed` was requested. */
  #listedFor = '';
  state = $state.raw<BackupState | null>(null);
  listed = $state.raw<readonly ListedBackup[]>([]);
  readonly request = action(async (call: () => Promise<BackupState>) => {
    this.#take(await call());
    this.#onChange();
  });

  constructor(api: BackupsApi, onChange: () => void) {
    this.#api = api;
    this.#onChange = onChange;
  }

  /** Keeps the previous state if the member does not answer, which a banner reports. */
  async refresh(): Promise<void> {
    const state = await this.#api.backups({}).catch(() => null);
    if (state !== null && !this.request.isBusy) this.#take(state);
  }

  /** Resolves with false if the member refused the settings. */
  save(choice: Params<'setBackups'>): Promise<boolean> {
    return this.request.run(async () => {
      await this.#api.setBackups(choice);
      return this.#api.runBackup({ waitMs: WAIT_MS });
    });
  }

  run(): Promise<boolean> {
    return this.request.run(() => this.#api.runBackup({ waitMs: WAIT_MS }));
  }

  keepUnencrypted(): Promise<boolean> {
    return this.request.run(() => this.#api.setBackups({ passphrase: null }));
  }

  answerPlain(answer: Params<'answerPlainBackups'>): Promise<boolean> {
    return this.request.run(() => this.#api.answerPlainBackups(answer));
  }

  switchOff(): Promise<boolean> {
    return this.request.run(() => this.#api.stopBackups({}));
  }

  /** Lists the folder only after a change, so that an open page lets the drive sleep. */
  #take(state: BackupState): void {
    this.state = state;
    const version = JSON.stringify([state.dir, state.last?.file, state.error?.code, state.plainSets]);
    if (version === this.#listedFor || state.running !== undefined) return;
    this.#listedFor = version;
    void this.#list(version);
  }

  async #list(version: string): Promise<void> {
    const { backups } = await this.#api.listBackups({}).catch(() => ({ backups: [] }));
    if (version === this.#listedFor) this.listed = backups;
  }
}
