/**
 * Narrows the question about an item to its disputed members. Every answer has the item's other changes.
 *
 *   ☐ Tea │ ☐ Rice │ ☑ Milk      →   ☑ Rice · ☑ Milk · ☑ Tea (the original)
 */
import { ABSENT, cellKey, decide, joinedOf, sameCell } from '../../../../main/shared/merge/decision.ts';
import type { Cell, Decision } from '../../../../main/shared/merge/decision.ts';
import { buildJson, decisionsIn, type Tree } from '../../../../main/shared/merge/json-merge.ts';
import type { ChecklistDecision } from './items.ts';

type ItemTree = Extract<Tree, { is: 'object' }>;

/** Empty if all of the item's changes are disputed, or none. */
export function itemSides(item: Tree, { base, cells }: Decision): Pick<ChecklistDecision, 'sides' | 'disputedMembers'> {
  if (item.is !== 'object' || base?.is !== 'value') return {};
  const disputed = disputedIn(item);
  if (disputed.length === 0 || disputed.length === decisionsIn(item).length) return {};
  const itemWith = (answer: (decision: Decision) => Cell | undefined): Cell =>
    buildJson(item, (one) => (disputed.includes(one) ? answer(one) : joinedOf(one.verdict)) ?? ABSENT);
  const itemOf = (column: number): Cell => itemWith((one) => one.cells[column]);
  const original = itemWith((one) => one.base);
  const living = [...cells.keys()].filter((column) => cells[column]?.is === 'value');
  const groups = Map.groupBy(living, (column) => cellKey(itemOf(column)));
  const changed = [...groups.values()]
    .map((columns) => ({ columns, cell: itemOf(Math.min(...columns)), isOriginal: false }))
    .filter(({ cell }) => !sameCell(cell, original))
    // The order follows the values, so that a draft's choice of a side survives new dots.
    .sort((a, b) => (cellKey(a.cell) < cellKey(b.cell) ? -1 : 1));
  return {
    sides: [...changed, { columns: groups.get(cellKey(original)) ?? [], cell: original, isOriginal: true }],
    disputedMembers: item.members
      .filter(([, child]) => decisionsIn(child).some((one) => disputed.includes(one)))
      .map(([name]) => name),
  };
}

function disputedIn(item: ItemTree): readonly Decision[] {
  const [text, done] = ['text', 'done'].map((wanted) =>
    item.members.flatMap(([name, child]) => (name === wanted ? decisionsIn(child) : [])).at(0),
  );
  const rivals = decisionsIn(item).filter(
    (one) => joinedOf(one.verdict) === undefined || (one === text && hasRivals(one)),
  );
  if (text === undefined || done === undefined || rivals.includes(text) || rivals.includes(done)) return rivals;
  // A tick applies to the text that its author saw, so it disputes another version's new wording.
  const hasOneAuthor = text.cells.some((_, column) => isChangedIn(text, column) && isChangedIn(done, column));
  return hasOneAuthor ? rivals : [...rivals, text, done];
}

function hasRivals({ base, cells }: Decision): boolean {
  const verdict = decide(base, cells);
  return verdict !== 'same' && verdict.state === 'choose';
}

function isChangedIn({ base = ABSENT, cells }: Decision, column: number): boolean {
  const cell = cells[column] ?? base;
  return cell.is !== 'deleted' && !sameCell(cell, base);
}
