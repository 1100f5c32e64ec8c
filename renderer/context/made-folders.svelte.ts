/** Folders that people made, which are listed though nothing may be in them. */
import type { Api } from '../../main/contract/index.ts';

export class MadeFolders {
  readonly #client: Pick<Api, 'madeFolders' | 'keepFolder'>;
  all = $state.raw<readonly string[]>([]);

  constructor(client: Pick<Api, 'madeFolders' | 'keepFolder'>) {
    this.#client = client;
  }

  /** Others make some, too. What cannot be asked now stays as it is known. */
  async look(): Promise<void> {
    const found = await this.#client.madeFolders({}).catch(() => null);
    if (found !== null && String(found.folders) !== String(this.all)) this.all = found.folders;
  }

  async make(bucket: string): Promise<void> {
    await this.#client.keepFolder({ bucket, isKept: true });
    if (!this.all.includes(bucket)) this.all = [...this.all, bucket];
  }

  /** It is listed only while something is in it. */
  async forget(bucket: string): Promise<void> {
    await this.#client.keepFolder({ bucket, isKept: false });
    this.all = this.all.filter((one) => one !== bucket);
  }

  /** A folder that was made stays one under another name. */
  async rename(from: string, to: string): Promise<void> {
    if (!this.all.includes(from)) return;
    await this.make(to);
    await this.forget(from);
  }
}
