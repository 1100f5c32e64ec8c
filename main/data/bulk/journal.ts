/** The jobs that have not ended, as rows of this device's store. Older releases ignore these rows. */
import type { Store } from '../../../p2p/index.ts';
import type { CarryPlan } from '../columns/carry.ts';
import type { JobRequest, KeyName } from '../../contract/index.ts';
import type { RelinkPlan } from '../links/links.ts';

export interface JobStep {
  readonly from: KeyName;
  /** Absent unless the job is a move. */
  readonly to?: KeyName;
  /** For an attachment, the index of its note's step. The file moves only if the note does. */
  readonly note?: number;
  /** For an undeletion, the dots of the versions to restore. */
  readonly versions?: readonly string[];
}

export type JobRecord = JobRequest & {
  readonly id: string;
  /** Wall time in ms. */
  readonly startedAt: number;
  readonly steps: readonly JobStep[];
  readonly undoes?: string;
  /** The target buckets that had no keys when the job started. */
  readonly emptyTargets?: readonly string[];
  /** The changes of columns and views. They are planned once the keys have moved, or by the job that this one undoes. */
  readonly schemas?: CarryPlan;
  /** Present once the keys have moved. `steps` then lists only those that did. */
  readonly relink?: RelinkPlan;
};

/** The number is the format of the rows. */
const ROW = 'move-job/1/';

export class Journal {
  readonly #store: Pick<Store, 'meta' | 'commit'>;

  constructor(store: Pick<Store, 'meta' | 'commit'>) {
    this.#store = store;
  }

  /** Oldest first. The store verifies each row's checksum. */
  async all(): Promise<readonly JobRecord[]> {
    const rows = await this.#store.meta(ROW);
    const records = rows.map(({ bytes }) => JSON.parse(Buffer.from(bytes).toString()) as JobRecord);
    return records.sort((a, b) => a.startedAt - b.startedAt);
  }

  async save(record: JobRecord): Promise<void> {
    await this.#store.commit([{ kind: 'meta', name: ROW + record.id, bytes: Buffer.from(JSON.stringify(record)) }]);
  }

  async remove(id: string): Promise<void> {
    await this.#store.commit([{ kind: 'meta', name: ROW + id, bytes: undefined }]);
  }
}
