/** The restores made in this window. They can be undone for as long as it stays open. */

/** A restore or a spreadsheet import that can be undone. The history feature implements it. */
export interface Restore {
  readonly bucket: string;
  /** `null` for the whole folder. */
  readonly keys: readonly string[] | null;
  /** The name of the imported file; `null` for a restore. */
  readonly file: string | null;
  readonly at: number;
  /** The number of records that an undo would change. */
  readonly written: number;
  readonly isRunning: boolean;
  undo(): Promise<void>;
}

export class Restores {
  #all = $state.raw<readonly Restore[]>([]);

  /** The restores that can still be undone, newest first. */
  readonly undoable = $derived(this.#all.filter(({ written, isRunning }) => written > 0 && !isRunning));

  add(back: Restore): void {
    this.#all = [back, ...this.#all.filter((one) => one !== back && one.written > 0)];
  }
}
