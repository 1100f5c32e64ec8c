/**
 * Aligns the versions of a list of rows without ids. A slot holds at most one row of each version, so reading a version's
 * rows down the slots gives that version.
 *
 *     base       a          b
 *     Tube 6     Tube 7     Tube 6
 *     Bell 4     Bell 5     Bell 8     a dispute
 *                Lock 9
 *                           Pump 3
 *
 * Slots that may be about one row form a group: both ends of a move, rows replaced beyond recognition, and rows that
 * several versions add under one name. A group is a dispute if versions change it differently.
 */
import type { Why } from '../../../../main/shared/merge/decision.ts';
import { withOtherNumbers } from '../../../../main/shared/merge/merge-law.ts';
import { hunks } from '../../../../main/shared/merge/text-diff.ts';
import { contentsOf, originsOf, type Row } from './row-origins.ts';

export interface Slot<R extends Row> {
  /** The number of base rows before the slot. */
  readonly at: number;
  readonly base: R | undefined;
  readonly rows: (R | undefined)[];
}

export interface Dispute<R extends Row> {
  readonly slots: readonly Slot<R>[];
  readonly why: Why;
}

export interface Alignment<R extends Row> {
  readonly slots: readonly Slot<R>[];
  readonly disputes: ReadonlyMap<Slot<R>, Dispute<R>>;
}

interface Rules<R extends Row> {
  /** Rows whose slots are one dispute, even if only one version changes them. */
  readonly guarded?: readonly R[];
  /** Returns rows to compare in place of some of the versions' aligned rows. */
  readonly replacementsIn?: (slots: readonly Slot<R>[]) => ReadonlyMap<R, R>;
  /** Rows that a version inserts together stay together. Runs that share only some rows are then a dispute. */
  readonly keepsRuns?: boolean;
}

export function alignRows<R extends Row>(
  base: readonly R[],
  versions: readonly (readonly R[])[],
  rules: Rules<R> = {},
): Alignment<R> {
  const grid = new Grid(base, versions, rules.keepsRuns === true);
  const aligned = grid.slots();
  const replaced = rules.replacementsIn?.(aligned);
  const current = (row: R): R => replaced?.get(row) ?? row;
  const slots = aligned.map((slot) => ({ ...slot, rows: slot.rows.map((row) => row && current(row)) }));
  const guarded = (rules.guarded ?? []).map(current);
  const links = [...grid.links().map((rows) => rows.map(current)), ...namesakesIn(slots), guarded];
  const disputes = new Map<Slot<R>, Dispute<R>>();
  for (const group of groupsOf(slots, links)) {
    const isGuarded = group.flatMap(rowsIn).some((row) => guarded.includes(row));
    const why = disputeIn(group) ?? (isGuarded ? 'interdependent' : undefined);
    if (why === undefined) continue;
    const dispute = { slots: group, why };
    for (const slot of group) disputes.set(slot, dispute);
  }
  return { slots, disputes };
}

/** The indexes of the versions that differ from the base in this slot. */
export function changersOf({ base, rows }: Slot<Row>): readonly number[] {
  return [...rows.keys()].filter((version) => rows[version]?.content !== base?.content);
}

/** The base's row first. */
export function rowsIn<R extends Row>({ base, rows }: Slot<R>): readonly R[] {
  return [base, ...rows].filter((row) => row !== undefined);
}

/** The rows that change each cell; `undefined` unless the dispute is about a single row that every version keeps. */
export function cellChanges<R extends Row>({
  slots: [slot, other],
}: Dispute<R>): ReadonlyMap<string, readonly [R, ...R[]]> | undefined {
  if (slot?.base === undefined || other !== undefined || slot.rows.includes(undefined)) return undefined;
  const changes = new Map<string, readonly [R, ...R[]]>();
  for (const row of rowsIn(slot)) {
    for (const column of new Set([...slot.base.cells.keys(), ...row.cells.keys()])) {
      if (row.cells.get(column) === slot.base.cells.get(column)) continue;
      const earlier = changes.get(column);
      changes.set(column, earlier === undefined ? [row] : [...earlier, row]);
    }
  }
  return changes;
}

/** Rows that one version inserts together. */
interface Run<R extends Row> {
  readonly version: number;
  readonly rows: readonly R[];
  readonly slots: readonly Slot<R>[];
}

class Grid<R extends Row> {
  readonly #links: (readonly R[])[] = [];
  /** The runs of inserted rows by position; `undefined` if their rows are independent. */
  readonly #runs: Map<number, Run<R>[]> | undefined;
  readonly #base: readonly R[];
  readonly #width: number;
  readonly #kept: readonly Slot<R>[];
  /** The slots of inserted rows, by position. */
  readonly #gaps = new Map<number, readonly Slot<R>[]>();

  constructor(base: readonly R[], versions: readonly (readonly R[])[], keepsRuns: boolean) {
    this.#runs = keepsRuns ? new Map() : undefined;
    this.#base = base;
    this.#width = versions.length;
    this.#kept = base.map((row, at) => this.#emptySlot(at, row));
    for (const [version, rows] of versions.entries()) this.#add(version, rows);
  }

  slots(): readonly Slot<R>[] {
    const gap = (at: number): readonly Slot<R>[] => this.#gaps.get(at) ?? [];
    return [...gap(0), ...this.#kept.flatMap((slot, at) => [slot, ...gap(at + 1)])];
  }

  /** Each list has rows that may be versions of each other, or a run with a row that another version inserts too. */
  links(): readonly (readonly R[])[] {
    const runs = [...(this.#runs?.values() ?? [])].flat();
    const inserted = runs.flatMap(({ version, rows }) => rows.map(({ content }) => ({ version, content })));
    const shared = new Set(
      [...Map.groupBy(inserted, ({ content }) => content)].flatMap(([content, all]) =>
        all.some(({ version }) => version !== all[0]?.version) ? content : [],
      ),
    );
    return [
      ...this.#links,
      ...runs.map(({ rows }) => rows).filter((rows) => rows.some((one) => shared.has(one.content))),
    ];
  }

  #add(version: number, rows: readonly R[]): void {
    const base = this.#base;
    const origins = originsOf(base, rows);
    const matched = new Set(origins);
    let [done, doneTo] = [0, 0];
    for (const { at, removed, to, added } of hunks([...base.keys()].map(String), origins.map(String))) {
      const inserted = rows.slice(to, to + added);
      const gone = base.slice(at, at + removed).filter((_, offset) => !matched.has(at + offset));
      const fresh = inserted.filter((_, offset) => origins[to + offset] === undefined);
      // A single rewritten row takes the slot of the row that it replaces.
      if ([removed, added, gone.length, fresh.length].every((count) => count === 1)) continue;
      if (gone.length > 0 && fresh.length > 0) this.#links.push([...gone, ...fresh]);
      for (const [offset, row] of inserted.entries()) {
        const moved = base[origins[to + offset] ?? -1];
        if (moved !== undefined) this.#links.push([moved, row]);
      }
      fill(this.#kept.slice(done, at), version, rows.slice(doneTo, to));
      if (this.#runs === undefined) this.#insert(at + removed, version, inserted);
      else this.#insertRun(this.#runs, at + removed, version, inserted);
      [done, doneTo] = [at + removed, to + added];
    }
    fill(this.#kept.slice(done), version, rows.slice(doneTo));
  }

  /** Equal rows that several versions insert at one position share a slot. */
  #insert(position: number, version: number, rows: readonly R[]): void {
    const slots = this.#gaps.get(position) ?? [];
    const earlier = slots.flatMap((slot) => rowsIn(slot).slice(0, 1));
    const end = { at: slots.length, removed: 0, to: rows.length, added: 0 };
    let done = 0;
    const united = [...hunks(contentsOf(earlier), contentsOf(rows)), end].flatMap(({ at, removed, to, added }) => {
      const shared = slots.slice(done, at);
      const own = Array.from({ length: added }, () => this.#emptySlot(position));
      fill([...shared, ...own], version, rows.slice(to - shared.length, to + added));
      done = at + removed;
      return [...shared, ...slots.slice(at, done), ...own];
    });
    this.#gaps.set(position, united);
  }

  /** Only equal runs that several versions insert at one position share their slots. */
  #insertRun(runs: Map<number, Run<R>[]>, position: number, version: number, rows: readonly R[]): void {
    const earlier = runs.get(position) ?? [];
    const content = contentsOf(rows).join('\n');
    const equal = earlier.find((run) => contentsOf(run.rows).join('\n') === content);
    const slots = equal?.slots ?? rows.map(() => this.#emptySlot(position));
    fill(slots, version, rows);
    runs.set(position, [...earlier, { version, rows, slots }]);
    if (equal === undefined) this.#gaps.set(position, [...(this.#gaps.get(position) ?? []), ...slots]);
  }

  #emptySlot(at: number, base?: R): Slot<R> {
    return { at, base, rows: Array.from({ length: this.#width }, () => undefined) };
  }
}

function fill<R extends Row>(slots: readonly Slot<R>[], version: number, rows: readonly R[]): void {
  for (const [index, slot] of slots.entries()) slot.rows[version] = rows[index];
}

/** The rows that several versions add under one name. */
function namesakesIn<R extends Row>(slots: readonly Slot<R>[]): readonly (readonly R[])[] {
  const named = slots.flatMap(({ base, rows }) =>
    rows.flatMap((row, version) => (row === undefined || ['', base?.name].includes(row.name) ? [] : { row, version })),
  );
  return [...Map.groupBy(named, ({ row }) => row.name).values()]
    .filter((all) => new Set(all.map(({ version }) => version)).size > 1)
    .map((all) => all.map(({ row }) => row));
}

/** The changed slots, grouped by the links between their rows. */
function groupsOf<R extends Row>(
  slots: readonly Slot<R>[],
  links: readonly (readonly R[])[],
): Iterable<readonly Slot<R>[]> {
  const changed = slots.filter((slot) => changersOf(slot).length > 0);
  const groups = new Map<R | undefined, R[]>();
  for (const rows of [...changed.map(rowsIn), ...links]) {
    const parts = new Set(rows.map((row) => groups.get(row) ?? [row]));
    const [largest = [], ...others] = [...parts].sort((a, b) => b.length - a.length);
    for (const row of others.flat()) largest.push(row);
    for (const row of [...rows, ...others.flat()]) groups.set(row, largest);
  }
  return Map.groupBy(changed, (slot) => groups.get(rowsIn(slot)[0])).values();
}

function disputeIn(group: readonly Slot<Row>[]): Why | undefined {
  const changes = [...new Set(group.flatMap(changersOf))].map((version) =>
    group.map(({ rows }) => rows[version]?.content ?? ''),
  );
  if (changes.length < 2) return undefined;
  if (new Set(changes.map((contents) => contents.join('\n'))).size > 1) return 'changed-differently';
  const before = new Set(contentsOf(group.flatMap(({ base }) => base ?? [])));
  const after = changes.flat().filter((content) => !before.has(content));
  // Two people who change 10 to 9 may each have taken one.
  return withOtherNumbers([...before], after).length > 0 ? 'same-number' : undefined;
}
