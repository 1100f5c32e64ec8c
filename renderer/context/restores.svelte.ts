/** What went back to a time in this window, so that it can be taken back for as long as the window is open. */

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

export class WentBack {
  #all = $state.raw<readonly Restore[]>([]);

  /** Those with something left to take back, the latest first. */
  readonly open = $derived(this.#all.filter(({ written, isRunning }) => written > 0 && !isRunning));

  add(back: Restore): void {
    this.#all = [back, ...this.#all.filter((one) => one !== back && one.written > 0)];
  }
}
