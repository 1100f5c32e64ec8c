/**
 * What one merge is about: columns, the body of the value, and every decision in reading order.
 * Deleted siblings and content types add decisions of their own, so that neither vanishes.
 */
import { cellOf, decide, DELETED, type Cell, type Decision } from './decision.ts';
import { buildJson, decisionsIn, mergeJson, type Tree } from './json-merge.ts';
import { withNumbersOf } from './number-spelling.ts';
import { spell } from './spelling.ts';
import { buildText, mergeText, type Passage } from './text-merge.ts';
import type { Column, MergeInput } from './versions.ts';
import { t } from '../messages.ts';

export type Body =
  | { readonly kind: 'json'; readonly tree: Tree }
  | { readonly kind: 'text'; readonly passages: readonly Passage[] }
  | { readonly kind: 'binary'; readonly decision?: Decision };

export interface MergeModel<C extends Column = Column> extends MergeInput<C> {
  readonly body: Body;
  /** Keep or delete; only when a sibling is a deletion. */
  readonly existence?: Decision;
  /** Only when the content types differ, and are no matter of the bytes that are chosen. */
  readonly contentType?: Decision;
  readonly decisions: readonly Decision[];
}

/** @param nameOf How a field is called where a decision is shown. */
export function modelOf<C extends Column>(
  input: MergeInput<C>,
  nameOf: (field: string) => string = (field) => field,
): MergeModel<C> {
  const body = bodyOf(input, nameOf);
  const existence = existenceOf(input);
  // The type of bytes is a part of them: one version's picture under another's type would be neither.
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

/** Nothing to ask. */
export function mergesByItself({ decisions }: Pick<MergeModel, 'decisions'>): boolean {
  return decisions.every(({ verdict }) => verdict.state === 'auto');
}

/** The text that the given cells make; `undefined`: nothing is left of the value. */
export function textOf(
  { columns, base, body }: MergeModel & { readonly body: Exclude<Body, { kind: 'binary' }> },
  cellFor: (decision: Decision) => Cell,
): string | undefined {
  if (body.kind === 'text') return buildText(body.passages, cellFor);
  const built = buildJson(body.tree, cellFor);
  if (built.is !== 'value') return undefined;
  const siblings = columns.filter((column) => !column.deleted).map(({ value }) => value);
  const before = base === undefined || base.deleted ? [] : [base.value];
  return withNumbersOf(spell(built.value, [...siblings, ...before]), {
    siblings,
    base: before[0],
    typed: typedIn(body.tree, cellFor),
  });
}

/** The merged value with what was typed as it was typed; `undefined`: nothing was. */
function typedIn(tree: Tree, cellFor: (decision: Decision) => Cell): string | undefined {
  const texts: string[] = [];
  const marked = buildJson(tree, (decision) => {
    const cell = cellFor(decision);
    return cell.is === 'value' && cell.text !== undefined ? cellOf(`\0${texts.push(cell.text)}`) : cell;
  });
  if (texts.length === 0 || marked.is !== 'value') return undefined;
  return JSON.stringify(marked.value).replace(/"\\u0000(\d+)"/g, (mark, number) => texts[Number(number) - 1] ?? mark);
}

function bodyOf(input: MergeInput, nameOf: (field: string) => string): Body {
  switch (input.kind) {
    case 'json':
      return { kind: 'json', tree: mergeJson(input, nameOf) };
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
  return body.passages.flatMap((passage) => (passage.is === 'decision' ? [passage.decision] : []));
}

/** A deletion concurrent with any living value is always a person's choice. */
function existenceOf({ columns, base }: MergeInput): Decision | undefined {
  if (!columns.some((column) => column.deleted)) return undefined;
  const cells = columns.map((column) => (column.deleted ? DELETED : cellOf('kept')));
  const verdict: Decision['verdict'] = columns.every((column) => column.deleted)
    ? { state: 'auto', rule: 'changed-alike', by: columns.map((_, index) => index), take: DELETED }
    : { state: 'choose', why: 'edited-deleted' };
  const before = base === undefined ? {} : { base: base.deleted ? DELETED : cellOf('kept') };
  return { id: 'existence', kind: 'existence', label: t('keepOrDelete'), cells, verdict, ...before };
}

function contentTypeOf(input: MergeInput): Decision | undefined {
  return whole(input, 'type', t('contentType'), (column) => column.contentType);
}

/** Bytes are compared, never shown. */
function wholeOf(input: MergeInput): Decision | undefined {
  return whole(input, 'whole', t('wholeFile'), (column) => `${column.encoding} ${column.value}`);
}

function whole(
  { columns, base }: MergeInput,
  kind: 'type' | 'whole',
  label: string,
  valueOf: (column: Column) => string,
): Decision | undefined {
  const at = (column: Column): Cell => (column.deleted ? DELETED : cellOf(valueOf(column)));
  const cells = columns.map(at);
  const before = base === undefined || base.deleted ? undefined : at(base);
  const verdict = decide(before, cells);
  if (verdict === 'same') return undefined;
  return { id: kind, kind, label, cells, verdict, ...(before === undefined ? {} : { base: before }) };
}
