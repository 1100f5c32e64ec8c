/** The text of a Word or OpenDocument file, divided as its reader sees it. */

/** A paragraph, or a row of a table. */
export interface DocumentBlock {
  readonly part: 'body' | 'header' | 'footer' | 'footnote' | 'endnote' | 'comment';
  /** The paragraph's text, or the text of each cell. A line feed separates the paragraphs of a cell. */
  readonly texts: readonly string[];
  /** Present for a table row. Both numbers count from 1, and tables are counted within their part. */
  readonly table?: { readonly number: number; readonly row: number };
  /** The start of the paragraph to which a comment or a note is attached. */
  readonly anchor?: string;
}
