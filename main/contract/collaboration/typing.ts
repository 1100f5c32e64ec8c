/** Text that people type in an open key before it is saved. */

/** `text[from, to)` becomes `insert`. */
export interface TypedSplice {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

export interface Unsaved {
  /**
   * The window's unsaved edits, rebased onto several saved texts (newest first), so that a window showing any of those
   * texts can apply the edits. `saved` is the text's fingerprint in 16 hex digits, as
   * `renderer/client/fingerprint.ts` computes it. Splices are sorted, with offsets into the saved text.
   */
  readonly over: readonly { readonly saved: string; readonly splices: readonly TypedSplice[] }[];
  /** The cursor's offset in the edited text; `null` if the cursor is elsewhere. */
  readonly cursor: number | null;
}

/** A window that has a key open, or all keys of a bucket. */
export interface TypingWindow {
  /** `''` means all keys. A table uses this to receive typing in every record. */
  readonly key: string;
  readonly member: string;
  /** An id chosen by the window. */
  readonly window: string;
  readonly unsaved: Unsaved;
}
