/** The row below the last record: a name that is typed there, or rows that are pasted, become records one after the other. */
import { messageOf } from '../../../client/client.ts';

/** Rows of cells. */
type Block = readonly (readonly string[])[];

interface NewRowPorts {
  /** @returns why the one that was typed is not there; `null`: it is. */
  readonly add: (block: Block) => Promise<string | null>;
  /** Cells that no record can take. */
  readonly beyond: (block: Block) => number;
}

export class NewRowState {
  readonly #ports: NewRowPorts;
  #last: Promise<void> = Promise.resolve();
  #waiting = 0;
  #isNaming = false;

  name = $state('');
  fault = $state<string | null>(null);
  /** Pasted rows that would lose cells: people see that before anything is written. */
  asked = $state.raw<{ readonly block: Block; readonly beyond: number } | null>(null);

  constructor(ports: NewRowPorts) {
    this.#ports = ports;
  }

  /** Begins the record that is named. An Enter too many begins no second one. */
  async begin(): Promise<void> {
    const { name } = this;
    if (this.#isNaming || name.trim() === '') return;
    this.#isNaming = true;
    const fault = await this.#add([[name]]);
    // What was typed since stays.
    if (fault === null && this.name.startsWith(name)) this.name = this.name.slice(name.length);
    this.#isNaming = false;
  }

  async paste(block: Block): Promise<void> {
    const beyond = this.#ports.beyond(block);
    if (beyond === 0) await this.#add(block);
    else this.asked = { block: [...(this.asked?.block ?? []), ...block], beyond: (this.asked?.beyond ?? 0) + beyond };
  }

  /** Without the cells that no record can take. */
  async accept(): Promise<void> {
    const { asked } = this;
    this.asked = null;
    if (asked !== null) await this.#add(asked.block);
  }

  cancel(): void {
    [this.name, this.fault, this.asked] = ['', null, null];
  }

  /** What comes while others are added waits for them. */
  async #add(block: Block): Promise<string | null> {
    if (this.#waiting === 0) this.fault = null;
    this.#waiting += 1;
    const added = this.#last.then(() => this.#ports.add(block)).catch(messageOf);
    this.#last = added.then(() => undefined);
    const fault = await added;
    this.#waiting -= 1;
    if (fault !== null) this.fault = this.fault === null ? fault : `${this.fault} ${fault}`;
    return fault;
  }
}
