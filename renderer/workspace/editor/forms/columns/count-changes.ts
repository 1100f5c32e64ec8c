/**
 * Takes from and adds to the counts of the open record. A movement never edits the form's text, because the next
 * autosave would write the new number as a stocktaking. The member adds it, and the form receives the result as it
 * receives a teammate's save.
 */
import type { Api } from '../../../../../main/contract/index.ts';
import { readRecord } from '../../../../../main/shared/fields/record.ts';
import { parseSource } from '../../../../../main/shared/merge/json-source.ts';
import { newWriteId } from '../../../../../main/shared/write-id.ts';
import { retryUntilReachable } from '../../../../content/files/retry-until-reachable.ts';
import type { Entry } from '../../entry.svelte.ts';
import { SaveQueue } from '../../saving.svelte.ts';

export type CountEntry = Pick<Entry, 'bucket' | 'key' | 'text' | 'savedText' | 'isNew' | 'save' | 'settle' | 'refresh'>;

export class CountChanges {
  readonly #client: Pick<Api, 'patch'>;
  readonly #entry: CountEntry;
  readonly #queue = new SaveQueue();

  constructor(client: Pick<Api, 'patch'>, entry: CountEntry) {
    this.#client = client;
    this.#entry = entry;
  }

  /**
   * Saves the form first, so that the movement follows a number that was just typed.
   * @param amount A JSON number.
   * @returns false if nothing was added, because the record or a typed number cannot be saved.
   */
  add(field: string, amount: string): Promise<boolean> {
    const entry = this.#entry;
    return this.#queue.run(async () => {
      await entry.settle();
      if (entry.isNew) await entry.save();
      if (entry.isNew || writtenIn(entry.text, field) !== writtenIn(entry.savedText, field)) return false;
      const change = { fields: [], add: [{ field, amount }], writeId: newWriteId(), fallback: true };
      await retryUntilReachable(() => this.#client.patch({ bucket: entry.bucket, key: entry.key, ...change }));
      await entry.refresh();
      return true;
    });
  }
}

function writtenIn(text: string, field: string): string | undefined {
  const parsed = parseSource(text);
  return 'root' in parsed ? readRecord(text, parsed.root)?.find(({ name }) => name === field)?.written : undefined;
}
