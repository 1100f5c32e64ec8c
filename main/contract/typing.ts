/** Text that people type in an open key before it is saved. */

/** `text[from, to)` becomes `insert`. */
export interface TypedSplice {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

export interface Unsaved {
  /**
   * The same changes, laid over several saved texts, the newest first: whoever shows one of these texts can show the changes.
   * `saved` is a fingerprint of the text, 16 hex digits. Splices are in order, and their offsets are of the saved text.
   */
  readonly over: readonly { readonly saved: string; readonly splices: readonly TypedSplice[] }[];
  /** Where the cursor is in the changed text; `null`: elsewhere. */
  readonly cursor: number | null;
}

/** A window that has a key open, or all keys of a bucket. */
export interface TypingWindow {
  /** `''`: all. A table is open in this way, and hears what is typed in each record. */
  readonly key: string;
  readonly member: string;
  /** Chosen by the window. */
  readonly window: string;
  readonly unsaved: Unsaved;
}
