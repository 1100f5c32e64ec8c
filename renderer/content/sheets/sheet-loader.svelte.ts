/** Loads one sheet of a file page by page. The grid shows each page as it arrives. */
import type { SheetPage, SheetPageParams } from '../../../main/contract/index.ts';
import { displayMessageOf, isCode, type Client } from '../../client/client.ts';
import { ShownSheet, type SheetLayout } from './shown-sheet.ts';

export class SheetLoader {
  readonly #client: Pick<Client, 'previewSheet'>;
  /** Increases when the running load becomes stale. */
  #run = 0;
  /** `null` until the first page has arrived. */
  layout = $state.raw<SheetLayout | null>(null);
  sheets = $state.raw<SheetPage['sheets']>([]);
  sheet = $state(0);
  hasDrawings = $state(false);
  isLoading = $state(false);
  cutAfterRows = $state<number | undefined>();
  error = $state('');
  /** The error is not caused by the file's content. */
  canRetry = $state(false);

  constructor(client: Pick<Client, 'previewSheet'>) {
    this.#client = client;
  }

  /**
   * Never rejects. A newer version of the shown sheet replaces it once its first page has arrived.
   * @param options.keepsError The previous error stays until a page arrives, so an automatic retry does not flicker.
   */
  async load(params: Omit<SheetPageParams, 'page'>, { keepsError = false } = {}): Promise<void> {
    const run = (this.#run += 1);
    const cells = new ShownSheet();
    if (params.sheet !== undefined && params.sheet !== this.sheet) [this.layout, this.sheet] = [null, params.sheet];
    [this.isLoading, this.error, this.cutAfterRows] = [true, keepsError ? this.error : '', undefined];
    let page = 0;
    try {
      for (; this.isLoading; page += 1) {
        const answer = await this.#client.previewSheet({ ...params, page });
        if (run !== this.#run) return;
        cells.add(answer.cells);
        [this.layout, this.hasDrawings, this.error] = [cells.layOut(), answer.hasDrawings, ''];
        if (!answer.hasMore || answer.sheets.length > this.sheets.length) this.sheets = answer.sheets;
        [this.sheet, this.isLoading, this.cutAfterRows] = [answer.sheet, answer.hasMore, answer.cutAfterRows];
      }
    } catch (error) {
      if (run !== this.#run) return;
      if (page === 0) this.layout = null;
      [this.isLoading, this.error] = [false, displayMessageOf(error)];
      this.canRetry = !isCode(error, 'BAD_REQUEST') && !isCode(error, 'VALUE_TOO_LARGE');
    }
  }

  close(): void {
    this.#run += 1;
  }
}
