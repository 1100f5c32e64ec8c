/** Reads a view's colour rules. Release 0.4 stores any value under `colours`, so their shape is checked here. */
import type { ColourRule, RowColour, SavedView } from '../../contract/data/tables.ts';

/** The saved view that holds the colour rules of "All". It has no tab of its own. */
export const ALL_VIEW = '@all';
export const ROW_COLOURS: readonly RowColour[] = ['red', 'amber', 'green', 'blue', 'grey'];

/** The saved views without `ALL_VIEW`. */
export function viewsWithTabs(views: readonly SavedView[]): readonly SavedView[] {
  return views.filter(({ id }) => id !== ALL_VIEW);
}

export function colourRules(view: SavedView | undefined): readonly ColourRule[] {
  return Array.isArray(view?.colours) ? view.colours.filter(isColourRule) : [];
}

/** Changes the valid rules, and keeps everything else. */
export function withColourRules(view: SavedView, change: (rule: ColourRule) => ColourRule): SavedView {
  if (colourRules(view).length === 0) return view;
  return { ...view, colours: (view.colours ?? []).map((rule) => (isColourRule(rule) ? change(rule) : rule)) };
}

function isColourRule(rule: unknown): rule is ColourRule {
  if (!isObject(rule) || typeof rule['name'] !== 'string' || typeof rule['colour'] !== 'string') return false;
  return 'filter' in rule ? isFilter(rule['filter']) : typeof rule['formula'] === 'string';
}

function isFilter(filter: unknown): boolean {
  if (!isObject(filter) || typeof filter['field'] !== 'string') return false;
  const { kind, values, from, to } = filter;
  if (kind === 'values') return Array.isArray(values) && values.every((value) => typeof value === 'string');
  if (kind === 'days') return typeof from === 'string' && typeof to === 'string';
  return kind === 'numbers' && [from, to].every((bound) => bound === null || typeof bound === 'number');
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
