/** Connects a table to the pages of its rows that are open in the same window. */
import { untrack } from 'svelte';
import { bodyFieldOf } from '../../../../main/shared/merge/body-field.ts';
import { fieldValuesOf, type FieldValues } from '../../editor/saving/field-values.ts';
import type { OpenPage, OpenRows } from '../../editor/saving/open-rows.ts';
import type { RecordTable } from '../record-table.svelte.ts';
import type { CellEditing } from './cell-editing.svelte.ts';
import { rowAfter } from './save-field.ts';

interface PageEdits {
  readonly key: string;
  readonly fields: FieldValues;
}

/** Shows the pages' unsaved fields in the table. Call in an effect. */
export function followPages(rows: OpenRows, table: RecordTable, editing: CellEditing): void {
  const { bucket } = table;
  $effect(() =>
    rows.addTable({
      bucket,
      written: (key) => editing.writtenRow(key),
      onAdded: (key, result) => {
        const row = rowAfter(key, result);
        if (row !== undefined) table.showSaved([row]);
      },
    }),
  );

  let shown: ReadonlyMap<OpenPage, PageEdits> = new Map();
  $effect(() => {
    const body = bodyFieldOf(table.schema.columns);
    const edits = new Map(
      rows.pagesIn(bucket).map((page) => {
        const fields = new Map([...page.unsavedFields].filter(([field]) => field !== body));
        return [page, { key: page.key, fields }];
      }),
    );
    untrack(() => {
      for (const [page, { key, fields }] of shown) {
        const now = edits.get(page);
        const ended = [...fields.keys()].filter((field) => now?.key !== key || !now.fields.has(field));
        if (ended.length === 0) continue;
        const values = fieldValuesOf(page.text);
        table.endPageEdits(key, new Map(ended.map((field) => [field, values?.get(field)])));
      }
      for (const [page, { key, fields }] of edits) {
        const before = shown.get(page)?.fields;
        const changed = [...fields].filter(
          ([field, value]) => before?.has(field) !== true || before.get(field) !== value,
        );
        if (changed.length === 0) continue;
        table.showPageEdits(key, new Map(changed));
        for (const [field] of changed) editing.yieldToPage(key, field);
      }
      shown = edits;
    });
  });
}
