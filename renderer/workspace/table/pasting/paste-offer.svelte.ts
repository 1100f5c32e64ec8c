/** Prepares pasted cells: it resolves their links, and asks once whether to create what they lack. */
import { SerialQueue } from '../../../../main/shared/serial-queue.ts';
import type { FolderSchema } from '../../../content/columns/folder-schema.svelte.ts';
import type { App } from '../../../context/app.svelte.ts';
import { type PastedCell, resolveTitles } from '../cells/pasted-links.ts';
import { createMissing } from './create-missing.ts';
import { findMissing, type Missing } from './missing-values.ts';

export interface Offer {
  readonly missing: readonly Missing[];
  /** Whether the cells can be stored as text, with a warning. */
  readonly canSkip: boolean;
  readonly create: () => Promise<void>;
  readonly close: (pastes: boolean) => void;
}

export class PasteOffer {
  readonly #app: App;
  readonly #schema: FolderSchema;
  readonly #questions = new SerialQueue();
  #isClosed = false;
  open = $state.raw<Offer | null>(null);

  constructor(app: App, schema: FolderSchema) {
    [this.#app, this.#schema] = [app, schema];
  }

  /** @returns The cells with their current columns and with ids for titles, or `null` if the user cancels. */
  async prepare<Cell extends PastedCell>(pasted: readonly Cell[], canSkip: boolean): Promise<readonly Cell[] | null> {
    const { client } = this.#app;
    const cells = await this.#resolve(pasted);
    const missing = await findMissing(client, cells);
    if (missing.length === 0) return cells;
    // A teammate or a failed attempt may have created some of the values while the dialog was open.
    const create = async (): Promise<void> => {
      for (const one of await findMissing(client, await this.#resolve(cells)))
        await createMissing(this.#app, this.#schema, one);
    };
    const pastes = await this.#questions.run(() => this.#ask({ missing, canSkip, create }));
    return pastes ? this.#resolve(cells) : null;
  }

  /** Cancels the open and later questions, which have no screen to appear on. */
  close(): void {
    this.#isClosed = true;
    this.open?.close(false);
  }

  async #ask(offer: Omit<Offer, 'close'>): Promise<boolean> {
    if (this.#isClosed) return false;
    const pastes = await new Promise<boolean>((close) => void (this.open = { ...offer, close }));
    this.open = null;
    return pastes;
  }

  async #resolve<Cell extends PastedCell>(cells: readonly Cell[]): Promise<readonly Cell[]> {
    const inputOf = await resolveTitles(this.#app.client, cells);
    return cells.map((cell) => ({
      ...cell,
      kind: typeof cell.kind === 'object' ? (this.#schema.column(cell.kind.field) ?? cell.kind) : cell.kind,
      typed: inputOf(cell),
    }));
  }
}
