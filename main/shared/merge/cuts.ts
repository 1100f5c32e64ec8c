/**
 * Splits a conflict of a note between edits that only touch.
 *
 *     base         a              b
 *     [ ] milk     [x] milk       [ ] milk
 *     ──────────────────────────────────────
 *     [ ] eggs     [ ] 6 eggs     [ ] 12 eggs
 *     ──────────────────────────────────────
 *     [ ] tea      [ ] tea        [x] tea
 */
import { BYTE_ORDER_MARK } from './json-source.ts';
import { bareLine } from './line-ends.ts';
import { clashes, type Edit } from './line-merge.ts';
import { pairLines } from './line-pairs.ts';
import { isBlankLine, isItem, outlineOf, Places, unticked } from './outline.ts';
import { joinedHunks, lineHunks, type Hunk } from './text-diff.ts';

type Lines = readonly string[];

/** A position between two lines of the base, and the same position in each side. */
export interface Cut {
  readonly base: number;
  readonly sides: readonly number[];
}

export interface Span {
  readonly from: Cut;
  readonly to: Cut;
}

/** With `runs`, neighbouring lines that one side rewrote stay together. */
type Grain = 'lines' | 'runs';

interface SideEdit extends Edit {
  readonly side: number;
}

/** A line's parent: its index, and an id that is equal in all texts. */
interface Parent {
  readonly index: number;
  readonly place: number | undefined;
}

export class Cutter {
  readonly #base: Lines;
  readonly #sides: readonly (Lines | undefined)[];
  readonly #places = new Places();
  readonly #parents = new Map<Lines, readonly Parent[]>();

  /** @param sides A deleted version is `undefined`. */
  constructor(base: Lines, sides: readonly (Lines | undefined)[]) {
    this.#base = base;
    this.#sides = sides;
  }

  /** The parts cover the span, and none divides edits that overlap. */
  split(span: Span, grain: Grain): readonly Span[] {
    const edits = this.#sides
      .flatMap((lines, side) => (lines === undefined ? [] : this.#editsOf(lines, side, span, grain)))
      .sort((a, b) => a.at - b.at || a.end - b.end);
    const shifts = span.from.sides.map((position) => position - span.from.base);
    const parts: Span[] = [];
    let { from } = span;
    let reached = from.base;
    let touching: readonly SideEdit[] = [];
    for (const [index, edit] of edits.entries()) {
      touching = touching.filter(({ end }) => end >= edit.at);
      if (index > 0 && !touching.some((other) => this.#areTied(other, edit))) {
        for (const base of new Set([reached, edit.at])) {
          const to = { base, sides: shifts.map((shift) => base + shift) };
          if (this.#precedesMark(to)) continue;
          parts.push({ from, to });
          from = to;
        }
      }
      shifts[edit.side] = (shifts[edit.side] ?? 0) + edit.lines.length - (edit.end - edit.at);
      reached = Math.max(reached, edit.end);
      touching = [...touching, edit];
    }
    return [...parts, { from, to: span.to }];
  }

  #areTied(earlier: SideEdit, edit: SideEdit): boolean {
    if (edit.at < earlier.end || earlier.at === edit.end) return true;
    return earlier.side !== edit.side && clashes(this.#base, earlier, edit);
  }

  /** A byte order mark must stay in the first part. */
  #precedesMark({ base, sides }: Cut): boolean {
    return [base, ...sides].includes(0) && this.#base[0]?.startsWith(BYTE_ORDER_MARK) === true;
  }

  #editsOf(lines: Lines, side: number, span: Span, grain: Grain): readonly SideEdit[] {
    const [start = 0, end = 0] = [span.from.sides[side], span.to.sides[side]];
    const runs = this.#diff(lines, {
      at: span.from.base,
      removed: span.to.base - span.from.base,
      to: start,
      added: end - start,
    });
    const hunks =
      grain === 'runs' ? runs : joinedHunks(this.#base, runs, isBlankLine).flatMap((run) => this.#splitRun(lines, run));
    const edits: SideEdit[] = [];
    let done = span.from.base;
    for (const { at, removed, to, added } of [...hunks, { at: span.to.base, removed: 0, to: end, added: 0 }]) {
      for (; done < at; done += 1) {
        const line = lines[to - at + done] ?? '';
        if (line !== this.#base[done]) edits.push({ side, at: done, end: done + 1, lines: [line] });
      }
      done = at + removed;
      if (removed + added > 0) edits.push({ side, at, end: done, lines: lines.slice(to, to + added) });
    }
    return edits;
  }

  /** The changes within a range, apart from ticks and line endings. */
  #diff(lines: Lines, { at, removed, to, added }: Hunk): readonly Hunk[] {
    const compared = (line: string): string => unticked(bareLine(line));
    return lineHunks(this.#base.slice(at, at + removed).map(compared), lines.slice(to, to + added).map(compared)).map(
      (hunk) => ({ ...hunk, at: hunk.at + at, to: hunk.to + to }),
    );
  }

  /** Separates reworded lines and removed items. Lines stay together if their parent changes, as with a new column. */
  #splitRun(lines: Lines, run: Hunk): readonly Hunk[] {
    if (run.removed === 0) return [run];
    const [end, endTo] = [run.at + run.removed, run.to + run.added];
    const old = this.#parentsOf(this.#base).slice(run.at, end);
    const next = this.#parentsOf(lines).slice(run.to, endTo);
    const hunks: Hunk[] = [];
    let { at, to } = run;
    const cutAt = (base: number, side: number): void => {
      hunks.push(...this.#diff(lines, { at, removed: base - at, to, added: side - to }));
      [at, to] = [base, side];
    };
    const isFlat = old.every(({ index }) => index < run.at);
    const cutUnpaired = (base: number, side: number): void => {
      if (side === to && isFlat && this.#base.slice(at, base).every(isItem))
        for (let item = at + 1; item < base; item += 1) cutAt(item, side);
      cutAt(base, side);
    };
    for (const [one, other] of pairLines(this.#base.slice(at, end), lines.slice(to, endTo))) {
      const [base, side] = [run.at + one, run.to + other];
      const isParent = old.some(({ index }) => index === base) || next.some(({ index }) => index === side);
      if (isParent || old[one]?.place !== next[other]?.place) continue;
      cutUnpaired(base, side);
      cutAt(base + 1, side + 1);
    }
    cutUnpaired(end, endTo);
    return hunks;
  }

  #parentsOf(lines: Lines): readonly Parent[] {
    let parents = this.#parents.get(lines);
    if (parents === undefined) {
      const outline = outlineOf(lines);
      const places = this.#places.of(lines, outline);
      parents = outline.map(({ parent }) => ({ index: parent, place: places[parent] }));
      this.#parents.set(lines, parents);
    }
    return parents;
  }
}
