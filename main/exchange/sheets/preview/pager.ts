/** Collects the cells of a preview up to its limits, and splits them into pages. */
import type { ShownCell } from '../../../contract/index.ts';

/** Only filled rows and cells count. The window holds all of them in memory. */
export const ROWS_MAX = 200_000;
export const CELLS_MAX = 2_000_000;
const COLUMNS_MAX = 16_384;
const CHARS_MAX = 32_000_000;
/** A page takes the member and the window a few milliseconds each. */
export const PAGE_CELLS = 20_000;
const PAGE_CHARS = 400_000;

export class Pager {
  readonly #isFirstOnly: boolean;
  readonly #rows = new Set<number>();
  #page: ShownCell[] = [];
  #pageChars = 0;
  #cells = 0;
  #chars = 0;
  readonly pages: ShownCell[][] = [this.#page];
  /** Set when a limit is reached. */
  cutAfterRows: number | undefined;
  /** Set if only the first page is wanted, and the sheet has more. */
  isPartial = false;

  constructor(isFirstOnly: boolean) {
    this.#isFirstOnly = isFirstOnly;
  }

  get isFull(): boolean {
    return this.isPartial || this.cutAfterRows !== undefined;
  }

  add(cell: ShownCell): void {
    const [row, column, text] = cell;
    if (this.isFull || text === '') return;
    if (this.#page.length >= PAGE_CELLS || this.#pageChars >= PAGE_CHARS) {
      this.isPartial = this.#isFirstOnly;
      if (this.isPartial) return;
      this.pages.push((this.#page = []));
      this.#pageChars = 0;
    }
    this.#cells += 1;
    this.#chars += text.length;
    const isOutside = this.#rows.add(row).size > ROWS_MAX || column >= COLUMNS_MAX;
    if (isOutside || this.#cells > CELLS_MAX || this.#chars > CHARS_MAX) return this.#cutBefore(row);
    this.#page.push(cell);
    this.#pageChars += text.length;
  }

  /** Removes the start of the row, so that no row is shown in part. */
  #cutBefore(row: number): void {
    this.cutAfterRows = row;
    for (const page of this.pages) page.length = page.findLastIndex(([other]) => other !== row) + 1;
  }
}
