/** A folder's declared columns and saved views. It follows teammates' changes, and shows local ones before they are saved. */
import type { Api, ColumnSpec, SchemaChange, TableSchema } from '../../../main/contract/index.ts';
import { applyChanges } from '../../../main/shared/columns/changes.ts';
import { SerialQueue } from '../../../main/shared/serial-queue.ts';
import { LiveQuery, type QueryEvents } from '../../client/live-query.svelte.ts';

export type SchemaPorts = QueryEvents & { readonly client: Pick<Api, 'schema' | 'changeSchema'> };

export class FolderSchema {
  readonly bucket: string;
  /** Resolves when the first read has ended, even if it failed. */
  readonly loaded: Promise<void>;
  isLoaded = $state(false);

  readonly #client: SchemaPorts['client'];
  readonly #query: LiveQuery<void>;
  #stored = $state.raw<TableSchema>({ columns: [], views: [] });
  /** Local changes that the member has not answered yet, oldest first. */
  #pending = $state.raw<readonly { readonly changes: readonly SchemaChange[] }[]>([]);
  /** Requests run in sequence, so that an older answer never replaces a newer one. */
  readonly #requests = new SerialQueue();

  readonly #shown = $derived(
    this.#pending.reduce((schema, { changes }) => applyChanges(schema, changes).schema, this.#stored),
  );
  readonly columns = $derived(this.#shown.columns);
  readonly views = $derived(this.#shown.views);

  constructor(ports: SchemaPorts, bucket: string) {
    this.bucket = bucket;
    this.#client = ports.client;
    this.#query = new LiveQuery(ports, () => this.#read(), {
      when: (event) => event.type === 'schema' && event.bucket === bucket,
    });
    this.loaded = this.#requests.run(() => Promise.resolve());
  }

  column(field: string): ColumnSpec | undefined {
    return this.columns.find((column) => column.field === field);
  }

  /**
   * @returns The changes that undo these.
   * @throws If the member refuses them. They are then no longer shown.
   */
  change(wanted: readonly SchemaChange[]): Promise<readonly SchemaChange[]> {
    const changes = wanted.map((change) => {
      const seenChoices =
        'column' in change && 'set' in change && change.set.choices && this.column(change.column)?.choices;
      return seenChoices ? { seenChoices, ...change } : change;
    });
    const entry = { changes };
    this.#pending = [...this.#pending, entry];
    return this.#requests.run(async () => {
      try {
        const { undo, ...schema } = await this.#client.changeSchema({ bucket: this.bucket, changes });
        this.#store(schema);
        return undo;
      } finally {
        this.#pending = this.#pending.filter((other) => other !== entry);
      }
    });
  }

  close(): void {
    this.#query.close();
  }

  #read(): Promise<void> {
    return this.#requests.run(async () => {
      // Records are readable without their columns, and the next event or connection reads them again.
      const schema = await this.#client.schema({ bucket: this.bucket }).catch(() => undefined);
      if (schema !== undefined) this.#store(schema);
      this.isLoaded = true;
    });
  }

  /** Keeps the present arrays if they are equal, because new columns make a table compute its formulas again. */
  #store({ columns, views }: TableSchema): void {
    const keep = <T>(now: T, next: T): T => (JSON.stringify(now) === JSON.stringify(next) ? now : next);
    this.#stored = { columns: keep(this.#stored.columns, columns), views: keep(this.#stored.views, views) };
  }
}
