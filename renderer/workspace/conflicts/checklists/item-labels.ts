/** Display texts for the questions of a checklist. */
import { mergeOrder } from '../../../../main/shared/merge/array-rows.ts';
import type { Cell, Decision } from '../../../../main/shared/merge/decision.ts';
import { canonical, isArray, type Json } from '../../../../main/shared/merge/json-value.ts';
import { differingMembers, isDone, isItemDecision, itemIn, type ChecklistDecision } from './items.ts';
import { t } from './messages.ts';

/** The question about a disputed item or order; `undefined` for any other decision. */
export function checklistQuestion(decision: ChecklistDecision): string | undefined {
  const { verdict, base, cells, itemNames } = decision;
  if (itemNames !== undefined) return t('askOrder');
  if (!isItemDecision(decision) || verdict.state === 'auto') return undefined;
  if (verdict.why === 'interdependent' && base?.is === 'absent') return t('askDuplicate');
  if (base?.is !== 'absent' && cells.some(({ is }) => is === 'absent')) return t('askRemoved');
  const differing = (decision.disputedMembers ?? differingMembers(decision)).join();
  if (differing === 'text') return t('askWording');
  return t(differing === 'done' ? 'askDone' : 'askVersion');
}

/** Names a change without repeating the item's text; `undefined` if only the item itself shows the change. */
export function itemChangeText({ base }: Decision, cell: Cell | undefined): string | undefined {
  const [before, item] = [itemIn(base), itemIn(cell)];
  if (item === undefined) return t(before === undefined ? 'notListed' : 'removed');
  if (base?.is === 'absent') return t('added');
  if (before?.['text'] !== item['text'] || isDone(before) === isDone(item)) return undefined;
  return t(isDone(item) ? 'done' : 'notDone');
}

/** An order in one line, without the items that only one version has, and without the ends that all versions share. */
export function orderText(ids: readonly Json[], { base, cells, itemNames }: ChecklistDecision): string {
  const lists = [base, ...cells].flatMap((cell) =>
    cell?.is === 'value' && isArray(cell.value) ? [new Set(cell.value.map(canonical))] : [],
  );
  const isShared = (id: string): boolean => lists.filter((list) => list.has(id)).length > 1;
  const shared = lists.map((list) => [...list].filter(isShared));
  // Choosing an order removes nothing, so every card has the same items.
  const others = shared.map((list) => mergeOrder(list, shared));
  const own = mergeOrder(ids.map(canonical).filter(isShared), shared);
  const start = own.findIndex((id, at) => others.some((list) => list[at] !== id));
  const last = own.findLastIndex((id, at) => others.some((list) => list.at(at - own.length) !== id));
  const names = own.map((id) => itemNames?.get(id) ?? id);
  if (start < 0 || last <= start) return names.join(' → ');
  return [start > 0 ? '…' : [], names.slice(start, last + 1), last < own.length - 1 ? '…' : []].flat().join(' → ');
}
