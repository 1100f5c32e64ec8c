/** The shared merge model, with author details and with field names that are safe to display. */
import type { Api, ColumnSpec, KeyName, ReadResult, Sibling, TableSchema } from '../../../../main/contract/index.ts';
import { isCsv } from '../../../../main/shared/csv/separator.ts';
import { declaredFields } from '../../../../main/shared/fields/column-types.ts';
import { withCurrentNames } from '../../../../main/shared/columns/renamed-record.ts';
import { bodyFieldOf } from '../../../../main/shared/merge/body-field.ts';
import type { Fields } from '../../../../main/shared/merge/json-merge.ts';
import type { MergeInput } from '../../../../main/shared/merge/versions.ts';
import { isObject } from '../../../../main/shared/merge/json-value.ts';
import { periodsOf, type Period } from '../../../../main/shared/merge/periods.ts';
import type { Passage } from '../../../../main/shared/merge/text-merge.ts';
import { titleOfRow } from '../../../../main/shared/meaning/rows.ts';
import { modelOf, modelWithBody, type MergeModel as Model } from '../../../../main/shared/merge/merge-model.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { t } from '../../../content/columns/messages.ts';
import { languageOf, recordKindOf, type RecordKind } from '../../../../main/shared/content-type.ts';
import { shapeOf } from '../../../content/forms/shape.ts';
import { checklistModel, isChecklistMerge } from '../checklists/item-decisions.ts';
import type { ChecklistDecision } from '../checklists/items.ts';
import { NoteStructure, type Enclosure, type TextStructure } from '../passages/note-structure.ts';
import { fileEncodingOf, type FileEncoding } from './file-encoding.ts';
import { csvStructure, mergeCsv, type CsvTable } from '../tabular/csv-merge.ts';
import { hasGarbledCsv } from '../tabular/garbled-text.ts';
import { withListsSplit } from '../tabular/json-lists.ts';
import type { RowDecision } from '../tabular/row-decision.ts';
import { mergeInput, type Column } from './siblings.ts';

export interface MergeModel extends Model<Column> {
  /** Present if the passages are the rows of a CSV file. */
  readonly table?: CsvTable;
  /** Present if the result is not saved as UTF-8. */
  readonly fileEncoding?: FileEncoding;
}

export interface NamedDecision extends ChecklistDecision, RowDecision {
  /** Present for a passage of Markdown or CSV. */
  readonly enclosure?: Enclosure;
}

export function mergeModel(
  read: Pick<MergeRead, 'siblings' | 'base' | 'baseIsOld' | 'key'>,
  specs: readonly ColumnSpec[] = [],
  periods: readonly Period[] = [],
): MergeModel {
  const renamed = {
    ...read,
    siblings: read.siblings.map((sibling) => withCurrentNames(sibling, specs)),
    ...(read.base && { base: withCurrentNames(read.base, specs) }),
  };
  const input = mergeInput(renamed, hasGarbledCsv(read.siblings, read.base));
  const body = bodyFieldOf(specs);
  const isBodyDeclared = specs.some(({ field }) => field === body);
  const fields = {
    shown: (name: string) => visible(name === body && !isBodyDeclared ? t('pageText') : name),
    declared: declaredFields(specs),
    periods,
  };
  const model = modelByContent(input, fields);
  const fileEncoding = input.kind !== 'binary' && fileEncodingOf(read.siblings, read.base);
  const located = locatedPassages(model);
  return {
    ...model,
    decisions: model.decisions.map((one) => located.get(one.id) ?? one),
    ...(fileEncoding && { fileEncoding }),
  };
}

function modelByContent(input: MergeInput<Column>, fields: Fields): MergeModel {
  if (isChecklistMerge(input)) return checklistModel(input, (one) => modelOf(one, fields));
  const csv = mergeCsv(input);
  if (csv === undefined) return withListsSplit(modelOf(input, fields));
  const { passages, table } = csv;
  const model = modelWithBody(input, { kind: 'text', passages });
  const decisions = model.decisions
    .flatMap((one: RowDecision) => one.byCell?.decisions ?? one)
    .toSpliced(Number(model.existence !== undefined), 0, ...(table.spelling ? [table.spelling] : []));
  return { ...model, decisions, table };
}

/** The structure of a note, a record's body or a CSV file; `undefined` for plain text. */
export function structureOf(model: MergeModel): TextStructure | undefined {
  const { table } = model;
  if (table !== undefined) return csvStructure(table);
  const isNote = model.columns.some(({ deleted, contentType }) => !deleted && languageOf(contentType) === 'markdown');
  return isNote || model.kind === 'json' ? new NoteStructure(passagesOf(model)) : undefined;
}

/** The decisions about Markdown or CSV passages by id, each labelled with its heading. */
function locatedPassages(model: MergeModel): ReadonlyMap<string, NamedDecision> {
  const structure = structureOf(model);
  const located = new Map<string, NamedDecision>();
  for (const [index, passage] of passagesOf(model).entries()) {
    if (passage.is === 'settled' || structure === undefined) continue;
    const { decision } = passage;
    const heading = structure.headingOf(index);
    const label =
      heading === undefined ? decision.label : decision.label.split(' › ').with(-1, visible(heading)).join(' › ');
    located.set(decision.id, { ...decision, label, enclosure: structure.enclosureOf(index) });
  }
  return located;
}

/** The kind of the merged item; `undefined` if only deletions are known. */
export function itemKindOf({ kind, columns, base }: MergeModel): RecordKind | undefined {
  const version = [...columns, base].find((column) => column?.deleted === false);
  if (version !== undefined && isCsv(version.contentType)) return 'File'; // eslint-disable-line ringleaf/no-bare-text -- a kind
  return (
    version &&
    recordKindOf(version.contentType, kind === 'json' && shapeOf(version.value, 'checklist').form === 'checklist')
  );
}

/** The record's title, safe to display. */
export function mergeTitle(
  key: string,
  model: MergeModel | null | undefined,
  specs: readonly ColumnSpec[] = [],
): string {
  const values = model?.columns.map(({ json }) => json).find(isObject);
  return visible(titleOfRow(key, specs, values ?? {}));
}

/** The passages of a note or of a record's body, with the decisions in the model's order of versions. */
export function passagesOf({ body, decisions }: MergeModel): readonly Passage[] {
  if (body.kind === 'text') return body.passages;
  if (body.kind !== 'json' || body.tree.is !== 'object') return [];
  const byId = new Map(decisions.map((decision) => [decision.id, decision]));
  return body.tree.members
    .flatMap(([, tree]) => (tree.is === 'text' ? tree.passages : []))
    .map((passage) =>
      passage.is === 'decision' ? { ...passage, decision: byId.get(passage.decision.id) ?? passage.decision } : passage,
    );
}

/** The versions of a key, and the declared columns of its folder. */
export interface MergeRead extends ReadResult {
  readonly key?: string;
  readonly specs: readonly ColumnSpec[];
  readonly periods: readonly Period[];
  /** The current and earlier versions, with their parents. */
  readonly history?: readonly Sibling[];
}

export async function withColumns(
  api: Pick<Api, 'schema'>,
  { bucket, key }: KeyName,
  reading: Promise<ReadResult>,
): Promise<MergeRead> {
  const read = await reading;
  // The versions may take seconds to arrive, so the columns are read last.
  return { ...withSchema(read, await api.schema({ bucket })), key };
}

export function withSchema(read: ReadResult, schema: TableSchema): MergeRead {
  return { ...read, specs: schema.columns, periods: periodsOf(schema) };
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
