/** Connects a table to the pages of its rows that are open in the same window. */
import { untrack } from 'svelte';
import { bodyFieldOf } from '../../../../main/shared/merge/body-field.ts';
import { fieldValuesOf, type FieldValues } from '../../editor/saving/field-values.ts';
import type { RowPage } from '../../editor/saving/row-page.ts';
import type { RowWriter } from '../../editor/saving/row-writer.svelte.ts';
import type { RecordTable } from '../record-table.svelte.ts';

interface PageEdits {
  readonly key: string;
  readonly fields: FieldValues;
}

/** Shows the pages' unsaved fields in the table. Call in an effect. */
export function followPages(writer: RowWriter, table: RecordTable): void {
  let shown: ReadonlyMap<RowPage, PageEdits> = new Map();
  $effect(() => {
    const body = bodyFieldOf(table.schema.columns);
    const edits = new Map(
      writer.pages.map((page) => {
        const fields = new Map([...page.text.unsavedFields].filter(([field]) => field !== body));
        return [page, { key: page.name.key, fields }];
      }),
    );
    untrack(() => {
      for (const [page, { key, fields }] of shown) {
        const now = edits.get(page);
        const ended = [...fields.keys()].filter((field) => now?.key !== key || !now.fields.has(field));
        if (ended.length === 0) continue;
        const values = fieldValuesOf(page.text.text);
        table.endPageEdits(key, new Map(ended.map((field) => [field, values?.get(field)])));
      }
      for (const [page, { key, fields }] of edits) {
        const before = shown.get(page)?.fields;
        const changed = [...fields].filter(
          ([field, value]) => before?.has(field) !== true || before.get(field) !== value,
        );
        if (changed.length > 0) table.showPageEdits(key, new Map(changed));
      }
      shown = edits;
    });
  });
}
