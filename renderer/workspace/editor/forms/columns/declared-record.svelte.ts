/** The open record as its folder's declared columns describe it: its columns, linked records, formulas and counts. */
import type { FormulaValue } from '../../../../../main/shared/formula/formula-error.ts';
import type { compileFormulas } from '../../../../../main/shared/formula/formulas.ts';
import type { App } from '../../../../context/app.svelte.ts';
import { FolderSchema } from '../../../../content/columns/folder-schema.svelte.ts';
import { LinkedRecords } from '../../../../content/columns/linked-records.svelte.ts';
import { today } from '../../../../content/forms/today.ts';
import type { Entry } from '../../entry.svelte.ts';
import { CountChanges } from './count-changes.ts';

export class DeclaredRecord {
  readonly entry: Entry;
  readonly schema: FolderSchema;
  readonly links: LinkedRecords;
  readonly counts: CountChanges;

  readonly columns = $derived.by(() => this.schema.columns.filter(({ deleted }) => deleted !== true));

  readonly #app: App;
  #compile = $state.raw<typeof compileFormulas>();
  readonly #day = $derived.by(() => (void this.#app.clock.nowMs, today()));
  readonly #formulas = $derived.by(() => {
    void this.links.version;
    const day = this.#day;
    return this.#compile?.(this.schema.columns, {
      columnsOf: (bucket) => this.links.columnsOf(bucket),
      linked: (id) => this.links.get(id),
      today: () => day,
    });
  });
  /** `undefined` if the text has stopped being JSON and the form is about to close. */
  readonly #values = $derived.by(() => {
    try {
      return JSON.parse(this.entry.text) as Readonly<Record<string, unknown>>;
    } catch {
      return undefined;
    }
  });

  constructor(app: App, entry: Entry) {
    this.#app = app;
    this.entry = entry;
    this.schema = new FolderSchema(app, entry.bucket);
    this.links = new LinkedRecords(app);
    this.counts = new CountChanges(app.client, entry);
  }

  async loadFormulas(): Promise<void> {
    this.#compile ??= (await import('../../../../../main/shared/formula/formulas.ts')).compileFormulas;
  }

  /** `null` until the interpreter has loaded. */
  resultOf(field: string): FormulaValue {
    const values = this.#values;
    return (values && this.#formulas?.valueOf(field, { key: this.entry.key, values })) ?? null;
  }

  close(): void {
    this.schema.close();
    this.links.close();
  }
}

/** Identifies a column's inputs in the form, as `ShownField.key` does for an undeclared field. */
export function columnKey(field: string): string {
  return `column:${field}`;
}
