/** The shared merge model, with author details and with field names that are safe to display. */
import type { Api, ColumnSpec, ReadResult } from '../../../../main/contract/index.ts';
import { declaredFields } from '../../../../main/shared/fields/column-types.ts';
import { modelOf, type MergeModel as Model } from '../../../../main/shared/merge/merge-model.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { mergeInput, type Column } from './siblings.ts';

export type MergeModel = Model<Column>;

export function mergeModel(read: Pick<ReadResult, 'siblings' | 'base'>, specs: readonly ColumnSpec[] = []): MergeModel {
  return modelOf(mergeInput(read), { shown: visible, declared: declaredFields(specs) });
}

/** The versions of a key, and the declared columns of its folder. */
export interface MergeRead extends ReadResult {
  readonly specs: readonly ColumnSpec[];
}

export async function withColumns(
  api: Pick<Api, 'schema'>,
  bucket: string,
  reading: Promise<ReadResult>,
): Promise<MergeRead> {
  const read = await reading;
  // The versions may take seconds to arrive, so the columns are read last.
  const { columns } = await api.schema({ bucket });
  return { ...read, specs: columns };
}

/** The version that stands alone against a deletion, if whether to keep it is the only question. */
export function onlyEditOf({ existence, columns, decisions }: MergeModel): Column | undefined {
  const [edit, ...others] = columns.filter(({ deleted }) => !deleted);
  const asked = decisions.filter(({ verdict }) => verdict.state !== 'auto');
  return existence !== undefined && others.length === 0 && asked.length === 1 ? edit : undefined;
}

/** Drops the decisions about the changes of an only edit, because keeping that version keeps them all. */
export function withoutImplied(model: MergeModel): MergeModel {
  if (onlyEditOf(model) === undefined) return model;
  return { ...model, decisions: model.decisions.filter(({ kind }) => kind === 'existence') };
}
