/** The state of the row below the last record. Names typed there and pasted rows become records, in order. */
import { SerialQueue } from '../../../../main/shared/serial-queue.ts';
import { displayMessageOf } from '../../../client/client.ts';
import type { UndoStack } from '../../../context/undo/undo-stack.svelte.ts';
import type { Direction } from '../../../ui/keyboard/undo-command.ts';

type Block = readonly (readonly string[])[];

interface NewRowPorts {
  /** @returns an error message, or `null` on success. */
  readonly add: (block: Block) => Promise<string | null>;
  /** Counts the cells to the right of the last column. */
  readonly beyond: (block: Block) => number;
}

export class NewRowState {
  readonly #ports: NewRowPorts;
  readonly #additions = new SerialQueue();
  #waiting = 0;
  #isNaming = false;

  name = $state('');
  error = $state<string | null>(null);
  /** Pasted rows that are wider than the table and await confirmation. */
  toConfirm = $state.raw<{ readonly block: Block; readonly beyond: number } | null>(null);

  constructor(ports: NewRowPorts) {
    this.#ports = ports;
  }

  /** Creates a record with the typed name. A repeated Enter is ignored. */
  async create(): Promise<void> {
    const { name } = this;
    if (this.#isNaming || name.trim() === '') return;
    this.#isNaming = true;
    const fault = await this.#add([[name]]);
    // Keep the characters typed during the write.
    if (fault === null && this.name.startsWith(name)) this.name = this.name.slice(name.length);
    this.#isNaming = false;
  }

  async paste(block: Block): Promise<void> {
    const beyond = this.#ports.beyond(block);
    if (beyond === 0) await this.#add(block);
    else
      this.toConfirm = {
        block: [...(this.toConfirm?.block ?? []), ...block],
        beyond: (this.toConfirm?.beyond ?? 0) + beyond,
      };
  }

  /** Adds the pending rows without their surplus cells. */
  async accept(): Promise<void> {
    const { toConfirm } = this;
    this.toConfirm = null;
    if (toConfirm !== null) await this.#add(toConfirm.block);
  }

  /** An empty input has no typing to undo, so the window gets the command. @returns whether it was forwarded. */
  forwardUndo(direction: Direction | undefined, stack: Pick<UndoStack, 'undoLast' | 'redoLast'>): boolean {
    if (direction === undefined || this.name !== '') return false;
    void (direction === 'undo' ? stack.undoLast() : stack.redoLast());
    return true;
  }

  cancel(): void {
    this.name = '';
    this.error = null;
    this.toConfirm = null;
  }

  /** Queues a block behind those that are still being added. */
  async #add(block: Block): Promise<string | null> {
    if (this.#waiting === 0) this.error = null;
    this.#waiting += 1;
    const fault = await this.#additions.run(() => this.#ports.add(block)).catch(displayMessageOf);
    this.#waiting -= 1;
    if (fault !== null) this.error = this.error === null ? fault : `${this.error} ${fault}`;
    return fault;
  }
}
