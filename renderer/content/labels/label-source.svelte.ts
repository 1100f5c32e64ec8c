/** The contents of the labels of some records. Loading issues the ids that are missing. */
import type { Api, ColumnSpec } from '../../../main/contract/index.ts';
import { columnTypeOf } from '../../../main/shared/fields/column-types.ts';
import { compileFormulas } from '../../../main/shared/formula/formulas.ts';
import { displayMessageOf } from '../../client/client.ts';
import { type LinkedRecord, LinkedRecords, type LinkPorts } from '../columns/linked-records.svelte.ts';
import { today } from '../forms/today.ts';
import { eitherOf } from '../paper/versions.ts';

export interface Label {
  readonly id: string;
  readonly title: string;
  /** The chosen column's value, or empty. */
  readonly detail: string;
  /** The record is in conflict, or a linked one that the column may use. The texts have the values of all its versions. */
  readonly inConflict: boolean;
}

/** A browser needs several seconds to lay out this many codes. */
export const LABELS_MAX = 2_000;
const IDS_PER_CALL = 200;

export class LabelSource {
  /** `undefined` while loading. Keys that no longer have a value are omitted. */
  ids = $state.raw<readonly string[] | undefined>();
  /** The number of keys whose ids have been issued. */
  done = $state(0);
  error = $state<string | null>(null);

  readonly #bucket: string;
  readonly #links: LinkedRecords;
  #isClosed = false;

  /** Labels show the records as they are now, also after a rename. */
  readonly #records = $derived.by(() => (this.ids ?? []).map((id) => ({ id, record: this.#links.get(id) })));
  readonly #declared = $derived.by(() => this.#links.columnsOf(this.#bucket));

  readonly isLoaded = $derived(
    this.ids !== undefined && this.#declared !== undefined && this.#records.every(({ record }) => record !== undefined),
  );

  /** The declared columns, then the other fields of the records. */
  readonly columns = $derived.by((): readonly ColumnSpec[] => {
    const declared = this.#declared ?? [];
    const fields = new Set(this.#records.flatMap(({ record }) => Object.keys(record?.values ?? {})));
    for (const { field } of declared) fields.delete(field);
    const others = [...fields].map((field) => ({ field, label: field, kind: 'text' }) as const);
    return [...declared.filter(({ deleted }) => deleted !== true), ...others];
  });

  constructor(ports: LinkPorts, bucket: string, keys: readonly string[]) {
    this.#bucket = bucket;
    this.#links = new LinkedRecords(ports);
    this.#issue(ports.client, keys).catch((error: unknown) => (this.error = displayMessageOf(error)));
  }

  /** @param field The column to print below the title. */
  labels(field: string | null): readonly Label[] {
    const links = this.#links;
    const spec = this.columns.find((column) => column.field === field);
    const formulas = compileFormulas(this.#declared ?? [], links.sources(this.#bucket, today()));
    const detailOf = (record: LinkedRecord): string => {
      if (spec === undefined) return '';
      const stored = Object.hasOwn(record.values, spec.field) ? record.values[spec.field] : undefined;
      const linked = spec.kind === 'link' && typeof stored === 'string' ? this.#titleOf(stored) : stored;
      const value = spec.kind === 'formula' ? formulas.valueOf(spec.field, record) : linked;
      return columnTypeOf(formulas.shown(spec)).format(value);
    };
    const usesConflict = spec?.kind === 'formula' && links.conflicts.some(({ bucket }) => bucket !== this.#bucket);
    return this.#records.flatMap(({ id, record }) => {
      if (!record) return [];
      const versions = record.versions?.flatMap((values) => (values === null ? [] : { ...record, values })) ?? [record];
      return {
        id,
        title: eitherOf(versions.map((version) => links.titleOf(version))),
        detail: eitherOf(versions.map(detailOf)),
        inConflict: record.versions !== undefined || usesConflict,
      };
    });
  }

  close(): void {
    this.#isClosed = true;
    this.#links.close();
  }

  #titleOf(id: string): string {
    const record = this.#links.get(id);
    if (!record) return '';
    const versions = record.versions?.filter((values) => values !== null) ?? [record.values];
    return eitherOf(versions.map((values) => this.#links.titleOf({ ...record, values })));
  }

  async #issue(client: Pick<Api, 'recordIds'>, keys: readonly string[]): Promise<void> {
    const ids: (string | null)[] = [];
    while (ids.length < keys.length && !this.#isClosed) {
      const batch = keys.slice(ids.length, ids.length + IDS_PER_CALL);
      ids.push(...(await client.recordIds({ bucket: this.#bucket, keys: batch })).ids);
      this.done = ids.length;
    }
    this.ids = ids.filter((id) => id !== null);
  }
}
