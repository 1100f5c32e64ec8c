/** Full-text search. */

export interface SearchCalls {
  /** Over what this device keeps. Every word of `q` has to begin a word of a name, a text or a field. */
  search: (params: {
    readonly q: string;
    readonly bucket?: string;
    readonly folder?: string;
    readonly limit?: number;
    readonly after?: string;
  }) => SearchPage;
}

export interface SearchHit {
  readonly bucket: string;
  readonly key: string;
  readonly contentType: string;
  readonly where: 'name' | 'text' | 'field';
  /** The name of the field, with `where` "field". */
  readonly field?: string;
  /** The line in which the words stand; of a hit by its name, the first line. */
  readonly snippet: string;
  /** ISO 8601, by the writer's clock. */
  readonly writtenAt: string;
}

export interface SearchPage {
  /** Those that have the words in their name first. */
  readonly hits: readonly SearchHit[];
  /** Hand back as `after`. Absent at the end. */
  readonly next?: string;
  /** False while the index is being made: there may be more. */
  readonly complete: boolean;
}
