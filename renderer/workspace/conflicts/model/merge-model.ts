/** The shared merge model, with author details and with field names that are safe to display. */
import type { Api, ColumnSpec, KeyName, ReadResult, Sibling, TableSchema } from '../../../../main/contract/index.ts';
import { declaredFields } from '../../../../main/shared/fields/column-types.ts';
import { withCurrentNames } from '../../../../main/shared/columns/renamed-record.ts';
import { bodyFieldOf } from '../../../../main/shared/merge/body-field.ts';
import { isObject } from '../../../../main/shared/merge/json-value.ts';
import { periodsOf, type Period } from '../../../../main/shared/merge/periods.ts';
import type { Passage } from '../../../../main/shared/merge/text-merge.ts';
import { titleOfRow } from '../../../../main/shared/meaning/rows.ts';
import { modelOf, type MergeModel as Model } from '../../../../main/shared/merge/merge-model.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { t } from '../../../content/columns/messages.ts';
import { languageOf, recordKindOf, type RecordKind } from '../../../../main/shared/content-type.ts';
import { shapeOf } from '../../../content/forms/shape.ts';
import { checklistModel, isChecklistMerge } from '../checklists/item-decisions.ts';
import type { ChecklistDecision } from '../checklists/items.ts';
import { NoteStructure, type Enclosure } from '../passages/note-structure.ts';
import { mergeInput, type Column } from './siblings.ts';

export type MergeModel = Model<Column>;

export interface NamedDecision extends ChecklistDecision {
  /** Present for a passage of Markdown. */
  readonly enclosure?: Enclosure;
}

export function mergeModel(
  read: Pick<MergeRead, 'siblings' | 'base' | 'baseIsOld' | 'key'>,
  specs: readonly ColumnSpec[] = [],
  periods: readonly Period[] = [],
): MergeModel {
  const input = mergeInput({
    ...read,
    siblings: read.siblings.map((sibling) => withCurrentNames(sibling, specs)),
    ...(read.base && { base: withCurrentNames(read.base, specs) }),
  });
  const body = bodyFieldOf(specs);
  const isBodyDeclared = specs.some(({ field }) => field === body);
  const fields = {
    shown: (name: string) => visible(name === body && !isBodyDeclared ? t('pageText') : name),
    declared: declaredFields(specs),
    periods,
  };
  const model = isChecklistMerge(input) ? checklistModel(input, (one) => modelOf(one, fields)) : modelOf(input, fields);
  const located = locatedPassages(model);
  return { ...model, decisions: model.decisions.map((one) => located.get(one.id) ?? one) };
}

/** The structure of a note or of a record's body; `undefined` for plain text. */
export function structureOf(model: MergeModel): NoteStructure | undefined {
  const isNote = model.columns.some(({ deleted, contentType }) => !deleted && languageOf(contentType) === 'markdown');
  return isNote || model.kind === 'json' ? new NoteStructure(passagesOf(model)) : undefined;
}

/** The decisions about Markdown passages by id, each labelled with its heading. */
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
