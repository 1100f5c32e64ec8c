/**
 * The writes of a table. Those of one record follow each other in the order of the steps that a person took: at
 * once, they would be versions beside each other, and ask that person to merge their own steps.
 */
import type { TableRow } from '../rows.ts';
import { saveField, swapFields, type FieldChange, type FieldPorts, type FieldSwap, type Saved } from '../save-field.ts';
import type { OpenText } from '../../../context/moves.svelte.ts';

export interface CellPorts extends FieldPorts {
  /** Names a record that is to be written before it moves or is deleted. @returns how to end that. */
  readonly hold?: (text: OpenText) => () => void;
}

/** Records that are written at once. */
const AT_ONCE = 8;

export class CellWrites {
  readonly #ports: CellPorts;
  readonly #bucket: string;
  /** By record: the last write that was asked for, and the record as that leaves it. */
  readonly #last = new Map<string, Promise<TableRow | undefined>>();
  #places = AT_ONCE;
  readonly #waiting: (() => void)[] = [];

  constructor(ports: CellPorts, bucket: string) {
    [this.#ports, this.#bucket] = [ports, bucket];
  }

  /** What somebody typed: if others wrote in the same field meanwhile, it stands beside that. */
  save(change: FieldChange): Promise<Saved | undefined> {
    return this.#inTurn(change.seen.key, (earlier) => saveField(this.#ports, this.#bucket, change, earlier));
  }

  /** @param wanted Asked when it is this record's turn. @returns `undefined` where none is wanted, or something else stands in all of them by now. */
  swap(key: string, wanted: () => readonly FieldSwap[]): Promise<Saved | undefined> {
    return this.#inTurn(key, async () => {
      const swaps = wanted();
      return swaps.length === 0 ? undefined : await swapFields(this.#ports, this.#bucket, key, swaps);
    });
  }

  /** @param write Told what the write before it has written, if that was still on its way. */
  #inTurn(
    key: string,
    write: (earlier: TableRow | undefined) => Promise<Saved | undefined>,
  ): Promise<Saved | undefined> {
    const before = this.#last.get(key) ?? Promise.resolve(undefined);
    const written = before.then((earlier) => this.#inPlace(() => write(earlier)));
    const isSaved = written.then(
      () => true,
      () => false,
    );
    const letGo = this.#ports.hold?.({ bucket: this.#bucket, key, settle: () => isSaved, abandon: () => undefined });
    void isSaved.then(() => letGo?.());
    const last = Promise.all([before, written.catch(() => undefined)]).then(
      ([earlier, saved]) => saved?.row ?? earlier,
    );
    this.#last.set(key, last);
    void last.then(() => this.#last.get(key) === last && this.#last.delete(key));
    return written;
  }

  async #inPlace<T>(write: () => Promise<T>): Promise<T> {
    if (this.#places === 0) await new Promise<void>((resolve) => this.#waiting.push(resolve));
    else this.#places -= 1;
    try {
      return await write();
    } finally {
      const next = this.#waiting.shift();
      if (next === undefined) this.#places += 1;
      else next();
    }
  }
}
