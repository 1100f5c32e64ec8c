/** Gives views outside a table the labels of a folder's columns, and their values as the table shows them. */
import { createContext, onDestroy } from 'svelte';
import type { ColumnSpec } from '../../../main/contract/index.ts';
import { declaredKind } from '../../../main/shared/fields/column-types.ts';
import { bodyFieldOf } from '../../../main/shared/merge/body-field.ts';
import type { App } from '../../context/app.svelte.ts';
import { FolderSchema } from './folder-schema.svelte.ts';
import { LinkedRecords } from './linked-records.svelte.ts';
import { t } from './messages.ts';
import { valueView, type ValueView } from './values/value-view.ts';

/** All methods are reactive. A `path` is a field's name, or a place inside a field, such as `tags › 2`. */
export class FieldLabels {
  readonly schema: FolderSchema | undefined;
  readonly links: LinkedRecords;

  /** @param bucket The folder whose columns name the fields. Omit it in a view of several folders. */
  constructor(app: App, bucket?: string) {
    this.schema = bucket === undefined ? undefined : new FolderSchema(app, bucket);
    this.links = new LinkedRecords(app);
  }

  get columns(): readonly ColumnSpec[] {
    return this.schema?.columns ?? [];
  }

  isBody(path: string): boolean {
    return path === bodyFieldOf(this.columns);
  }

  isDeleted(path: string): boolean {
    return this.#columnAt(path)?.deleted === true;
  }

  label(path: string): string {
    const spec = this.#columnAt(path);
    if (spec === undefined) return this.isBody(path) ? t('pageText') : path;
    return hasLists(spec) ? spec.label : spec.label + path.slice(spec.field.length);
  }

  view(path: string, value: unknown): ValueView {
    const spec = this.#columnAt(path);
    if (spec?.field === path) return valueView(value, spec, this.links);
    return spec && hasLists(spec) ? valueView([value], spec, this.links) : valueView(value, undefined, this.links);
  }

  /** A record's fields in the order of the table, without deleted columns and formulas. The body comes last. */
  fieldsOf(values: object): readonly string[] {
    const declared = new Map(this.columns.map((spec) => [spec.field, spec]));
    const body = bodyFieldOf(this.columns);
    const fields = new Set([...declared.keys(), ...Object.keys(values)].filter((field) => field !== body));
    return [...fields, body].filter((field) => {
      const spec = declared.get(field);
      return Object.hasOwn(values, field) && spec?.deleted !== true && spec?.kind !== 'formula';
    });
  }

  close(): void {
    this.schema?.close();
    this.links.close();
  }

  #columnAt(path: string): ColumnSpec | undefined {
    return this.schema?.column(path) ?? this.columns.find(({ field }) => path.startsWith(`${field} › `));
  }
}

/** The positions in such a list have no meaning. */
function hasLists({ kind }: ColumnSpec): boolean {
  return declaredKind(kind).list !== undefined;
}

const [getFieldLabels, setFieldLabels] = createContext<FieldLabels>();
export { getFieldLabels };

/** Call while a component is initialized. Its descendants then get the labels. */
export function provideFieldLabels(app: App, bucket?: string): FieldLabels {
  const labels = new FieldLabels(app, bucket);
  onDestroy(() => labels.close());
  return setFieldLabels(labels);
}
