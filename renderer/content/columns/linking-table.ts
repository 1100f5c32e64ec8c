/** All rows of a table that a rollup reads. It loads them once, and then fetches only those that change. */
import type { Api, KeyName, RecordPage } from '../../../main/contract/index.ts';
import { LINKING_CHARS_MAX, LINKING_ROWS_MAX } from '../../../main/shared/formula/limits.ts';
import type { FormulaRecord } from '../../../main/shared/formula/references.ts';
import type { TableRows } from '../../../main/shared/formula/rollups.ts';
import { isChange } from '../../client/client.ts';
import { LiveQuery, type QueryEvents } from '../../client/live-query.svelte.ts';
import { fetchRecordRows, type RowValues, rowValues } from './row-values.ts';

type Ports = QueryEvents & { readonly client: Pick<Api, 'rows'> };
type Problem = 'incomplete' | 'too-large' | undefined;

const PAGE_ROWS = 1_000;
/** If more rows have changed, reading the whole table is faster. */
const CHANGED_MAX = 1_000;
const THROTTLE_MS = 150;
const RETRY_MS = 10_000;

export class LinkingTable {
  rows: TableRows = 'loading';
  /** The running read. It never rejects. */
  reading: Promise<void> | undefined;

  readonly #client: Ports['client'];
  readonly #bucket: string;
  readonly #onChange: () => void;
  readonly #query: LiveQuery<void>;
  readonly #unsubscribe: () => void;
  readonly #byKey = new Map<string, FormulaRecord & RowValues & { readonly chars: number }>();
  readonly #changed = new Set<string>();
  #chars = 0;
  #needsAll = true;
  #isClosed = false;
  #retryTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(ports: Ports, bucket: string, onChange: () => void) {
    this.#client = ports.client;
    this.#bucket = bucket;
    this.#onChange = onChange;
    this.#unsubscribe = ports.onReconnect(() => (this.#needsAll = true));
    this.#query = new LiveQuery(ports, () => (this.reading = this.#refresh()), {
      throttleMs: THROTTLE_MS,
      when: (event) => {
        if (!isChange(event) || event.bucket !== bucket) return false;
        if (this.rows === 'too-large' && event.type !== 'delete') return false;
        this.#changed.add(event.key);
        return true;
      },
    });
  }

  get conflicts(): readonly (KeyName & RowValues)[] {
    return [...this.#byKey.values()].flatMap((row) => (row.versions ? { ...row, bucket: this.#bucket } : []));
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#retryTimer);
    this.#unsubscribe();
    this.#query.close();
  }

  async #refresh(): Promise<void> {
    clearTimeout(this.#retryTimer);
    const needsAll = this.#needsAll || typeof this.rows === 'string' || this.#changed.size > CHANGED_MAX;
    this.#needsAll = false;
    const problem = await (needsAll ? this.#readAll() : this.#readChanged()).catch(() => 'incomplete' as const);
    this.reading = undefined;
    if (this.#isClosed) return;
    if (problem === 'incomplete') this.#retryTimer = setTimeout(() => this.#query.outdate(), RETRY_MS);
    this.rows = problem ?? [...this.#byKey.values()];
    this.#onChange();
  }

  async #readAll(): Promise<Problem> {
    this.#changed.clear();
    this.#byKey.clear();
    this.#chars = 0;
    let after: string | undefined;
    do {
      const range = { bucket: this.#bucket, limit: PAGE_ROWS, ...(after !== undefined && { after }) };
      const page = await this.#client.rows(range);
      const problem = this.#add(page);
      if (problem !== undefined) return problem;
      after = page.next;
    } while (after !== undefined && !this.#isClosed);
    // The pages may lack a row that was renamed meanwhile, or have it twice.
    return this.#isClosed ? undefined : this.#readChanged();
  }

  async #readChanged(): Promise<Problem> {
    const keys = [...this.#changed];
    this.#changed.clear();
    const rows = await fetchRecordRows(this.#client, this.#bucket, keys);
    for (const key of keys) {
      this.#chars -= this.#byKey.get(key)?.chars ?? 0;
      this.#byKey.delete(key);
    }
    return this.#add({ rows });
  }

  #add({ rows, partial = [] }: Pick<RecordPage, 'rows' | 'partial'>): Problem {
    if (partial.length > 0) return 'incomplete';
    for (const row of rows) {
      const { key, text } = row;
      if (text === undefined) return 'incomplete';
      this.#byKey.set(key, { key, ...rowValues(row), chars: text.length });
      this.#chars += text.length;
    }
    return this.#byKey.size > LINKING_ROWS_MAX || this.#chars > LINKING_CHARS_MAX ? 'too-large' : undefined;
  }
}
