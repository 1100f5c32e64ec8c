/**
 * The model of a merge: its columns, its body, and all decisions in document order. Deletions and differing content
 * types get their own decisions, so that neither is silently dropped.
 */
import { cellOf, decide, DELETED_CELL, type Cell, type Decision } from './decision.ts';
import { buildJson, decisionsIn, mergeJson, type Fields, type Tree } from './json-merge.ts';
import { withNumbersOf } from './number-notation.ts';
import { serializeLike } from './json-style.ts';
import { buildText, decisionsAmong, mergeText, type Passage } from './text-merge.ts';
import type { Column, MergeInput } from './versions.ts';
import { t } from '../messages.ts';

export type Body =
  | { readonly kind: 'json'; readonly tree: Tree }
  | { readonly kind: 'text'; readonly passages: readonly Passage[] }
  | { readonly kind: 'binary'; readonly decision?: Decision };

export interface MergeModel<C extends Column = Column> extends MergeInput<C> {
  readonly body: Body;
  /** Whether to keep or delete the key. Present only if a sibling is a deletion. */
  readonly existence?: Decision;
  /** Present only if a content type changed and there is no decision between binary values. */
  readonly contentType?: Decision;
  readonly decisions: readonly Decision[];
}

export const UNDECLARED: Fields = { shown: (name) => name, declared: new Map() };

export function modelOf<C extends Column>(input: MergeInput<C>, fields = UNDECLARED): MergeModel<C> {
  return modelWithBody(input, bodyOf(input, fields));
}

export function modelWithBody<C extends Column>(input: MergeInput<C>, body: Body): MergeModel<C> {
  const existence = existenceOf(input);
  // A binary value keeps its own content type: one version's bytes with another's type would be invalid.
  const contentType = body.kind === 'binary' && body.decision !== undefined ? undefined : contentTypeOf(input);
  const decisions = [existence, contentType, ...inBody(body)].filter((decision) => decision !== undefined);
  return {
    ...input,
    body,
    decisions,
    ...(existence === undefined ? {} : { existence }),
    ...(contentType === undefined ? {} : { contentType }),
  };
}

/** True if no decision needs the user. */
export function isFullyAutomatic({ decisions }: Pick<MergeModel, 'decisions'>): boolean {
  return decisions.every(({ verdict }) => verdict.state === 'auto');
}

/** Builds the merged text from the results of the decisions; `undefined` if the whole value was removed. */
export function buildMergedText(
  { columns, base, body }: MergeModel & { readonly body: Exclude<Body, { kind: 'binary' }> },
  cellFor: (decision: Decision) => Cell,
): string | undefined {
  if (body.kind === 'text') return buildText(body.passages, cellFor);
  const built = buildJson(body.tree, cellFor);
  if (built.is !== 'value') return undefined;
  const siblings = columns.filter((column) => !column.deleted).map(({ value }) => value);
  const before = base === undefined || base.deleted ? [] : [base.value];
  return withNumbersOf(serializeLike(built.value, [...siblings, ...before]), {
    siblings,
    base: before[0],
    typed: typedIn(body.tree, cellFor),
  });
}

/** The merged JSON with edited values exactly as they were typed; `undefined` if nothing was edited. */
function typedIn(tree: Tree, cellFor: (decision: Decision) => Cell): string | undefined {
  const texts: string[] = [];
  const marked = buildJson(tree, (decision) => {
    const cell = cellFor(decision);
    return cell.is === 'value' && cell.text !== undefined ? cellOf(`\0${texts.push(cell.text)}`) : cell;
  });
  if (texts.length === 0 || marked.is !== 'value') return undefined;
  // Numbers that nobody typed must keep their stored notation. An id stays, because it locates its row.
  const typed = JSON.stringify(marked.value, (name, value: unknown) =>
    typeof value === 'number' && name !== 'id' ? null : value,
  );
  return typed.replace(/"\\u0000(\d+)"/g, (mark, number) => texts[Number(number) - 1] ?? mark);
}

function bodyOf(input: MergeInput, fields: Fields): Body {
  switch (input.kind) {
    case 'json':
      return { kind: 'json', tree: mergeJson(input, fields) };
    case 'text':
      return { kind: 'text', passages: mergeText(input) };
    case 'binary': {
      const decision = wholeOf(input);
      return decision === undefined ? { kind: 'binary' } : { kind: 'binary', decision };
    }
  }
}

function inBody(body: Body): readonly (Decision | undefined)[] {
  if (body.kind === 'json') return decisionsIn(body.tree);
  if (body.kind === 'binary') return [body.decision];
  return decisionsAmong(body.passages);
}

/** A deletion that is concurrent with an edit is always left to the user. */
function existenceOf({ columns, base }: MergeInput): Decision | undefined {
  if (!columns.some((column) => column.deleted)) return undefined;
  const cells = columns.map((column) => (column.deleted ? DELETED_CELL : cellOf('kept')));
  const verdict: Decision['verdict'] = columns.every((column) => column.deleted)
    ? { state: 'auto', rule: 'changed-alike', by: columns.map((_, index) => index), take: DELETED_CELL }
    : { state: 'choose', why: 'edited-deleted' };
  const before = base === undefined ? {} : { base: base.deleted ? DELETED_CELL : cellOf('kept') };
  return { id: 'existence', kind: 'existence', label: t('keepOrDelete'), cells, verdict, ...before };
}

function contentTypeOf(input: MergeInput): Decision | undefined {
  return whole(input, 'type', t('contentType'), (column) => column.contentType);
}

/** The cells hold the encoded bytes for comparison only; they are never displayed. */
function wholeOf(input: MergeInput): Decision | undefined {
  return whole(input, 'whole', t('wholeFile'), (column) => `${column.encoding} ${column.value}`);
}

function whole(
  { columns, base }: MergeInput,
  kind: 'type' | 'whole',
  label: string,
  valueOf: (column: Column) => string,
): Decision | undefined {
  const at = (column: Column): Cell => (column.deleted ? DELETED_CELL : cellOf(valueOf(column)));
  const cells = columns.map(at);
  const before = base === undefined || base.deleted ? undefined : at(base);
  const verdict = decide(before, cells);
  if (verdict === 'same') return undefined;
  return { id: kind, kind, label, cells, verdict, ...(before === undefined ? {} : { base: before }) };
}
