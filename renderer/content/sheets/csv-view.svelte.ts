/** Chooses between the grid and the text of an editable CSV file. The grid can show only a stored version. */
import type { KeyName, Sibling } from '../../../main/contract/index.ts';
import { sheetKindOf } from './sheet-kind.ts';

export interface OpenCsv extends KeyName {
  readonly contentType: string;
  readonly text: string;
  readonly current: Pick<Sibling, 'dot'> | null;
  readonly dirty: boolean;
  readonly inConflict: boolean;
}

interface Search {
  readonly searchTarget: { readonly name: KeyName } | null;
}

export class CsvView {
  readonly #file: OpenCsv;
  readonly #search: Search;
  #wantsGrid = $state(true);
  #isChosen = false;

  constructor(file: OpenCsv, search: Search) {
    this.#file = file;
    this.#search = search;
  }

  get isCsv(): boolean {
    return sheetKindOf(this.#file.key, this.#file.contentType) === 'csv';
  }

  get hasGrid(): boolean {
    const { current, dirty, inConflict, text } = this.#file;
    return this.isCsv && current !== null && !dirty && !inConflict && text !== '';
  }

  /** The version that the grid shows, or `undefined` while the text is shown. */
  get gridDot(): string | undefined {
    const sought = this.#search.searchTarget?.name;
    const isSought = sought?.bucket === this.#file.bucket && sought.key === this.#file.key;
    return this.#wantsGrid && this.hasGrid && !isSought ? this.#file.current?.dot : undefined;
  }

  /** Call it in an effect. Once the text is shown it stays, so a save does not replace it with the grid. */
  update(): void {
    if (this.gridDot === undefined) this.#wantsGrid = false;
  }

  choose(wantsGrid: boolean): void {
    this.#isChosen = true;
    this.#wantsGrid = wantsGrid;
  }

  /** Shows the text if the grid has failed. A user who has asked for the grid sees the error instead. */
  fallBack(): void {
    if (!this.#isChosen) this.#wantsGrid = false;
  }
}
