/** The open record as its folder's declared columns describe it: its columns, linked records, formulas and counts. */
import { untrack } from 'svelte';
import type { compileFormulas } from '../../../../../main/shared/formula/formulas.ts';
import { titleCell } from '../../../../../main/shared/meaning/rows.ts';
import { isNameOfRow } from '../../../../../main/shared/table/rows.ts';
import type { ColumnSpec } from '../../../../../main/contract/index.ts';
import { bodyFieldOf } from '../../../../../main/shared/merge/body-field.ts';
import { valueView, type ValueView } from '../../../../content/columns/values/value-view.ts';
import { bodyIn } from '../../../../content/text/record-body.ts';
import { titleFieldOf } from '../../page/title-field.ts';
import type { App } from '../../../../context/app.svelte.ts';
import { FolderSchema } from '../../../../content/columns/folder-schema.svelte.ts';
import { LinkedRecords } from '../../../../content/columns/linked-records.svelte.ts';
import { shownNameFields } from '../../../../content/columns/shown-name-fields.ts';
import { today } from '../../../../content/forms/today.ts';
import type { Entry } from '../../entry/entry.svelte.ts';
import { CountChanges } from './count-changes.ts';

export class DeclaredRecord {
  readonly entry: Entry;
  readonly schema: FolderSchema;
  readonly links: LinkedRecords;
  readonly counts: CountChanges;

  readonly columns = $derived.by(() => this.schema.columns.filter(({ deleted }) => deleted !== true));
  readonly bodyField = $derived.by(() => bodyFieldOf(this.schema.columns));
  /** `undefined` if the field holds something else than text. It is then shown as a property. */
  readonly body = $derived.by(() => bodyIn(this.entry.text, this.bodyField));
  readonly title = $derived.by(() => titleCell(this.columns, this.#values ?? {}));
  /** The columns that the page shows between title and body. */
  readonly properties = $derived.by(() =>
    this.columns.filter(
      ({ field }) => field !== this.#shownTitle && field !== this.#shownBody && field !== this.#nameField,
    ),
  );
  /** The fields that are not shown as undeclared ones: the body, and those of columns, even deleted ones. */
  readonly takenFields = $derived.by(
    () => new Set(this.schema.columns.map(({ field }) => field).concat(this.#shownBody ?? [])),
  );

  readonly #shownTitle = $derived.by(() => titleFieldOf(this.columns, this.entry.text)?.spec.field);
  /** The field that the open table shows as the names. It is never hidden while the user types the key into it. */
  readonly #nameField = $derived.by(() => {
    const field = shownNameFields.get(this.schema.bucket);
    return this.#openedWithName.some((one) => one.field === field && this.#repeatsKey(one)) ? field : undefined;
  });
  readonly #openedWithName = $derived.by(() =>
    this.columns.filter((one) => one.kind === 'text' && untrack(() => this.#repeatsKey(one))),
  );
  readonly #shownBody = $derived.by(() => this.body && this.bodyField);
  readonly #app: App;
  #compile = $state.raw<typeof compileFormulas>();
  readonly #day = $derived.by(() => (void this.#app.clock.nowMs, today()));
  readonly #formulas = $derived.by(() =>
    this.#compile?.(this.schema.columns, this.links.sources(this.schema.bucket, this.#day)),
  );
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
    this.counts = new CountChanges(app, entry);
  }

  async loadFormulas(): Promise<void> {
    this.#compile ??= (await import('../../../../../main/shared/formula/formulas.ts')).compileFormulas;
  }

  /** The column's value, including unsaved edits. A formula is empty until the interpreter has loaded. */
  viewOf(spec: ColumnSpec, values = this.#values ?? {}): ValueView {
    if (spec.kind !== 'formula')
      return valueView(Object.hasOwn(values, spec.field) ? values[spec.field] : null, spec, this.links);
    const result = this.#formulas?.valueOf(spec.field, { key: this.entry.key, values });
    return valueView(result ?? null, this.#formulas?.shown(spec) ?? spec, this.links);
  }

  #repeatsKey(column: ColumnSpec): boolean {
    return isNameOfRow(this.entry.key, this.#values?.[column.field], column);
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
