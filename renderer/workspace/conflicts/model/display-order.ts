/**
 * The display order of versions, which also sets their shortcut keys: this device's first, then the others by name.
 * Results are still built in dot order, so that the same choices give the same bytes on every device.
 */
import type { Decision } from '../../../../main/shared/merge/decision.ts';
import { compareNames } from '../../../ui/format/name-order.ts';
import { authorNames, isOwn } from './column-names.ts';
import type { MergeModel } from './merge-model.ts';
import type { Column } from './siblings.ts';

/** @param seen Member ids of the authors already on screen. They keep their order, and new authors follow. */
export function inDisplayOrder(model: MergeModel, selfId: string, seen: readonly string[] = []): MergeModel {
  const order = shownOrder(model.columns, selfId, seen);
  const placeOf = new Map(order.map((column, place) => [column, place]));
  const turned = new Map(model.decisions.map((decision) => [decision.id, reorder(decision, order, placeOf)]));
  const shown = (decision: Decision): Decision => turned.get(decision.id) ?? reorder(decision, order, placeOf);
  const isBody = ({ kind }: Decision): number => Number(model.kind === 'json' && kind === 'text');
  const { body } = model;
  return {
    ...model,
    columns: inOrder(model.columns, order),
    // A record's body stands below its other fields.
    decisions: model.decisions.map(shown).toSorted((a, b) => isBody(a) - isBody(b)),
    ...(model.existence !== undefined && { existence: shown(model.existence) }),
    ...(body.kind === 'text' && {
      body: {
        kind: 'text',
        passages: body.passages.map((passage) =>
          passage.is === 'decision' ? { is: 'decision', decision: shown(passage.decision) } : passage,
        ),
      },
    }),
  };
}

/** Column indexes in display order. */
function shownOrder(columns: readonly Column[], selfId: string, seen: readonly string[]): readonly number[] {
  const names = authorNames(columns, selfId);
  const places = columns.map((column) => (isOwn(column, selfId) ? -1 : placeAmong(column, seen)));
  return [...columns.keys()].sort(
    (a, b) => (places[a] ?? 0) - (places[b] ?? 0) || compareNames(names[a] ?? '', names[b] ?? ''),
  );
}

function placeAmong({ authors }: Column, seen: readonly string[]): number {
  const places = authors.map(({ memberId }) => seen.indexOf(memberId)).filter((place) => place >= 0);
  return places.length === 0 ? seen.length : Math.min(...places);
}

function reorder(decision: Decision, order: readonly number[], placeOf: ReadonlyMap<number, number>): Decision {
  const { cells, verdict, sides } = decision;
  const placed = (columns: readonly number[]): readonly number[] =>
    columns.map((column) => placeOf.get(column) ?? column).sort((a, b) => a - b);
  return {
    ...decision,
    cells: inOrder(cells, order),
    verdict: verdict.state === 'auto' ? { ...verdict, by: placed(verdict.by) } : verdict,
    ...(sides && { sides: sides.map((side) => ({ ...side, columns: placed(side.columns) })) }),
  };
}

function inOrder<T>(all: readonly T[], order: readonly number[]): readonly T[] {
  return order.flatMap((index) => all.slice(index, index + 1));
}
