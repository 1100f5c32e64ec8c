/** Compares versions of a workbook with their original, and groups the changes by place. */
import type { CellContent, WorkbookChange, WorkbookComparison, WorkbookEdit } from '../../../contract/index.ts';
import { combinedLayout, type Layout } from './combined-layout.ts';
import type { SheetCells } from './sheet-cells.ts';
import { pairSheets } from './sheet-pairs.ts';
import { changesOf, type Finding } from './version-changes.ts';

type Workbook = readonly SheetCells[];

interface Place extends Finding {
  /** By outcome. */
  readonly edits: Map<CellContent, WorkbookEdit>;
}

const CHANGES_MAX = 5_000;
/** Keeps each list small enough for one message to the window. */
const LIST_CHARS_MAX = 2_000_000;
const OWN_LAYOUT: Layout = (_pair, _side, _axis, at) => at;

/** @param into Lists only what this version lacks, with the addresses and in the order for copying it there. */
export function compareWorkbooks(original: Workbook, versions: readonly Workbook[], into?: number): WorkbookComparison {
  const pairs = versions.map((sheets) => pairSheets(original, sheets));
  const layout = into === undefined ? OWN_LAYOUT : combinedLayout(pairs, into);
  const edited = new Map<string, Place>();
  const recalculated = new Map<string, Place>();
  for (const [version, sheets] of versions.entries())
    for (const finding of changesOf({ original, sheets, pairs: pairs[version] ?? [], layout }))
      addFinding(finding.isResult ? recalculated : edited, finding, version);
  const touched = new Set([...edited.values()].flatMap(({ within }) => within));
  const isDisputed = ({ id, within, edits }: Place): boolean =>
    edits.size > 1 || touched.has(id) || within.some((removal) => edited.has(removal));
  const all = [...edited.values()].sort(byPosition).map((place) => changeOf(place, isDisputed(place)));
  const changes =
    into === undefined
      ? all.sort((a, b) => Number(b.isDisputed) - Number(a.isDisputed))
      : inWorkingOrder(all.filter(({ edits }) => edits.some((edit) => !edit.versions.includes(into))));
  const results = [...recalculated.values()].sort(byPosition).map((place) => changeOf(place, false));
  return { changes: cut(changes), results: cut(results), totals: { changes: changes.length, results: results.length } };
}

function addFinding(places: Map<string, Place>, finding: Finding, version: number): void {
  const { id, outcome, after, cells } = finding;
  const place: Place = places.get(id) ?? { ...finding, edits: new Map() };
  const edit = place.edits.get(outcome) ?? { after, cells, versions: [] };
  place.edits.set(outcome, { ...edit, versions: [...edit.versions, version] });
  places.set(id, place);
}

function byPosition({ order: a }: Place, { order: b }: Place): number {
  return a[0] - b[0] || a[1] - b[1] || a[2] - b[2];
}

function changeOf({ kind, path, address, before, edits }: Place, isDisputed: boolean): WorkbookChange {
  return { kind, path, address, before, edits: [...edits.values()], isDisputed };
}

/** Insertions run from the top and removals from the bottom, so that each address holds when its turn comes. */
function inWorkingOrder(changes: readonly WorkbookChange[]): readonly WorkbookChange[] {
  const of = (kinds: RegExp): WorkbookChange[] => changes.filter(({ kind }) => kinds.test(kind));
  return [...of(/-added|-renamed/), ...of(/cell/), ...of(/-removed/).reverse(), ...of(/-moved/)];
}

function cut(changes: readonly WorkbookChange[]): readonly WorkbookChange[] {
  let chars = 0;
  return changes.slice(0, CHANGES_MAX).filter((change) => {
    const total = chars + JSON.stringify(change).length;
    if (total <= LIST_CHARS_MAX) chars = total;
    return total <= LIST_CHARS_MAX;
  });
}
