/** Compares versions of a workbook with their original, and groups the changes by place. */
import type { CellContent, WorkbookChange, WorkbookComparison, WorkbookEdit } from '../../../contract/index.ts';
import { CombinedView } from './combined-view.ts';
import { corrections, type Correction } from './corrections.ts';
import { meaningOf } from './meaning.ts';
import { withNewLines, type ChangedSheet } from './new-lines.ts';
import { duplicates, shortRanges } from './questions.ts';
import { moveReferences } from './references.ts';
import { withReplacedRows } from './replaced-rows.ts';
import type { SheetCells } from './sheet-cells.ts';
import { pairOf, pairSheets } from './sheet-pairs.ts';
import { changesOf, type Finding, type View } from './version-changes.ts';

type Workbook = readonly SheetCells[];

interface Place extends Finding {
  /** By outcome. */
  readonly edits: Map<CellContent, WorkbookEdit>;
}

const CHANGES_MAX = 5_000;
/** Keeps each list small enough for one message to the window. */
const LIST_CHARS_MAX = 2_000_000;

/** @param into Lists only what this version lacks, with the addresses and in the order for copying it there. */
export function compareWorkbooks(original: Workbook, versions: readonly Workbook[], into?: number): WorkbookComparison {
  const aligned = withReplacedRows(versions.map((sheets) => pairSheets(original, sheets)));
  const pairs = withNewLines(original, aligned, into);
  const combined = into === undefined ? undefined : new CombinedView(pairs, into);
  const view = combined ?? ownView(pairs);
  const edited = new Map<string, Place>();
  const recalculated = new Map<string, Place>();
  for (const [version, sheets] of versions.entries())
    for (const finding of changesOf({ original, sheets, pairs: pairs[version] ?? [], view }))
      addFinding(finding.isResult ? recalculated : edited, finding, version);
  const touched = new Set([...edited.values()].flatMap(({ within }) => within));
  const isDisputed = ({ id, within, edits }: Place): boolean =>
    edits.size > 1 || touched.has(id) || within.some((removal) => edited.has(removal));
  const changes =
    combined === undefined
      ? sorted(edited.values())
          .map((place) => changeOf(place, isDisputed(place)))
          .sort((a, b) => Number(b.isDisputed) - Number(a.isDisputed))
      : checklist(combined, edited, isDisputed);
  const results = sorted(recalculated.values()).map((place) => changeOf(place, false));
  return { changes: cut(changes), results: cut(results), totals: { changes: changes.length, results: results.length } };
}

/** Shows each change as its version has it, and compares formulas by the original's addresses. */
function ownView(versions: readonly (readonly ChangedSheet[])[]): View {
  return {
    position: (_pair, _side, _axis, at) => at,
    content: (_pair, _side, cell) => cell?.formula ?? cell?.value ?? '',
    outcome(pair, cell) {
      if (cell?.formula === undefined) return cell?.value ?? '';
      const pairs = versions[pair.version] ?? [];
      return meaningOf(
        moveReferences(
          cell.formula,
          ({ at }, axis, sheet) => pairOf(pairs, pair, 'after', { sheet })?.[axis].back.estimates(at)[0] ?? at,
        ),
      );
    },
  };
}

function checklist(
  view: CombinedView,
  edited: ReadonlyMap<string, Place>,
  isDisputed: (place: Place) => boolean,
): readonly WorkbookChange[] {
  const isLacking = ({ edits }: Place): boolean => edits.values().some(({ versions }) => !versions.includes(view.into));
  const places = new Map(edited);
  for (const correction of corrections(view))
    if (correction.versions.length === 0) places.delete(correction.id);
    else places.set(correction.id, placeOf(correction));
  const steps = sorted([...places.values()].filter(isLacking)).map((place) => changeOf(place, isDisputed(place)));
  const sameNumbers = [...edited.values()]
    .filter((place) => isSameNumber(place) && !isDisputed(place))
    .map((place): Place => ({ ...place, question: 'same-number' }));
  const questions = [...sameNumbers, ...[...duplicates(view), ...shortRanges(view)].map(placeOf)];
  return inWorkingOrder([...steps, ...sorted(questions).map((place) => changeOf(place, false))]);
}

/** Two people who change 10 to 9 may each have taken one. */
function isSameNumber({ before, edits }: Place): boolean {
  return (
    typeof before === 'number' &&
    edits.values().some(({ after, versions }) => typeof after === 'number' && versions.length > 1)
  );
}

function placeOf({ versions, ...finding }: Correction): Place {
  return { ...finding, edits: new Map([[finding.after, { after: finding.after, cells: [], versions }]]) };
}

function addFinding(places: Map<string, Place>, finding: Finding, version: number): void {
  const { id, outcome, after, cells } = finding;
  const place: Place = places.get(id) ?? { ...finding, edits: new Map() };
  const edit = place.edits.get(outcome) ?? { after, cells, versions: [] };
  place.edits.set(outcome, { ...edit, versions: [...edit.versions, version] });
  places.set(id, place);
}

function sorted(places: Iterable<Place>): Place[] {
  return [...places].sort(({ order: a }, { order: b }) => a[0] - b[0] || a[1] - b[1] || a[2] - b[2]);
}

function changeOf({ id, kind, path, address, before, edits, question }: Place, isDisputed: boolean): WorkbookChange {
  return { id, kind, path, address, before, edits: [...edits.values()], isDisputed, ...(question && { question }) };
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
