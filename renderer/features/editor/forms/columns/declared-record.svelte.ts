/** The open record as its folder's declared columns describe it: values, linked records, formulas and counts. */
import type { App } from '../../../../context/app.svelte.ts';
import { FolderSchema } from '../../../columns/folder-schema.svelte.ts';
import { LinkedRecords } from '../../../columns/linked-records.svelte.ts';
import type { Entry } from '../../entry.svelte.ts';
import { CountChanges } from './count-changes.ts';

export class DeclaredRecord {
  readonly entry: Entry;
  readonly schema: FolderSchema;
  readonly links: LinkedRecords;
  readonly counts: CountChanges;

  readonly columns = $derived.by(() => this.schema.columns.filter(({ deleted }) => deleted !== true));

  constructor(app: App, entry: Entry) {
    this.entry = entry;
    this.schema = new FolderSchema(app, entry.bucket);
    this.links = new LinkedRecords(app);
    this.counts = new CountChanges(app.client, entry);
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
