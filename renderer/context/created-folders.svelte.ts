/** Explicitly created folders and the tables that programs have declared, which are listed even when empty. */
import type { Api } from '../../main/contract/index.ts';

export class CreatedFolders {
  readonly #client: Pick<Api, 'madeFolders' | 'keepFolder' | 'declaredTables'>;
  #made = $state.raw<readonly string[]>([]);
  #declared = $state.raw<readonly string[]>([]);
  readonly all: readonly string[] = $derived([...new Set([...this.#made, ...this.#declared])]);
  readonly #onRemoved: (bucket: string) => void;
  #removed: ReadonlySet<string> | undefined;

  /** @param onRemoved Is called for each folder that somebody has deleted in a window since the last refresh. */
  constructor(client: Pick<Api, 'madeFolders' | 'keepFolder' | 'declaredTables'>, onRemoved: (bucket: string) => void) {
    this.#onRemoved = onRemoved;
    this.#client = client;
  }

  /**
   * Fetches the list, which teammates change too. Keeps the old list on failure.
   * @returns The buckets in which members have reported keys.
   */
  async refresh(): Promise<readonly string[]> {
    const found = await this.#client.madeFolders({}).catch(() => null);
    if (found === null) return [];
    if (String(found.folders) !== String(this.#made)) this.#made = found.folders;
    for (const bucket of found.removed ?? []) if (this.#removed?.has(bucket) === false) this.#onRemoved(bucket);
    this.#removed = new Set(found.removed);
    if (this.#declared.some((one) => found.removed?.includes(one))) await this.refreshDeclared();
    return found.reported ?? [];
  }

  /** Reads schemas, so call it only if columns may have changed. Keeps the old list on failure. */
  async refreshDeclared(): Promise<void> {
    const found = await this.#client.declaredTables({}).catch(() => null);
    if (found !== null && String(found.tables) !== String(this.#declared)) this.#declared = found.tables;
  }

  /** Whether somebody has deleted the folder in a window. False on failure. */
  async wasRemoved(bucket: string): Promise<boolean> {
    return (await this.#client.madeFolders({}).catch(() => null))?.removed?.includes(bucket) === true;
  }

  async create(bucket: string): Promise<void> {
    await this.#client.keepFolder({ bucket, isKept: true });
    if (!this.#made.includes(bucket)) this.#made = [...this.#made, bucket];
  }

  /** Stops listing the folder while it is empty. */
  async forget(bucket: string): Promise<void> {
    await this.#client.keepFolder({ bucket, isKept: false });
    this.#made = this.#made.filter((one) => one !== bucket);
    this.#declared = this.#declared.filter((one) => one !== bucket);
  }

  /** Does nothing unless `from` was created explicitly. */
  async rename(from: string, to: string): Promise<void> {
    if (!this.all.includes(from)) return;
    await this.create(to);
    await this.forget(from);
  }
}
