/** Explicitly created folders, which are listed even when empty. */
import type { Api } from '../../main/contract/index.ts';

export class CreatedFolders {
  readonly #client: Pick<Api, 'madeFolders' | 'keepFolder'>;
  all = $state.raw<readonly string[]>([]);

  constructor(client: Pick<Api, 'madeFolders' | 'keepFolder'>) {
    this.#client = client;
  }

  /** Fetches the list, which teammates change too. Keeps the old list on failure. */
  async refresh(): Promise<void> {
    const found = await this.#client.madeFolders({}).catch(() => null);
    if (found !== null && String(found.folders) !== String(this.all)) this.all = found.folders;
  }

  /** Whether somebody has deleted the folder in a window. False on failure. */
  async wasRemoved(bucket: string): Promise<boolean> {
    return (await this.#client.madeFolders({}).catch(() => null))?.removed?.includes(bucket) === true;
  }

  async create(bucket: string): Promise<void> {
    await this.#client.keepFolder({ bucket, isKept: true });
    if (!this.all.includes(bucket)) this.all = [...this.all, bucket];
  }

  /** Stops listing the folder while it is empty. */
  async forget(bucket: string): Promise<void> {
    await this.#client.keepFolder({ bucket, isKept: false });
    this.all = this.all.filter((one) => one !== bucket);
  }

  /** Does nothing unless `from` was created explicitly. */
  async rename(from: string, to: string): Promise<void> {
    if (!this.all.includes(from)) return;
    await this.create(to);
    await this.forget(from);
  }
}
