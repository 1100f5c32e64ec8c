/** The content of a page, from either format of the export. */

export interface Property {
  readonly name: string;
  /** Spelled as in a CSV file. */
  readonly value: string;
  /** Notion's name of the type, such as `multi_select`. */
  readonly type?: string | undefined;
}

export interface Grid {
  readonly names: readonly string[];
  /** `id` is that of the row's page. */
  readonly rows: readonly { readonly cells: readonly string[]; readonly id?: string | undefined }[];
}

export interface Found {
  readonly address: string;
  /** The title of a page, or the name of a file. */
  readonly title: string;
}

/** Looks up a target as the export writes it. */
export interface Targets {
  find(target: string): Found | undefined;
  /** Reports a target that was not found, unless it is a web address. */
  miss(target: string): void;
}

export interface Page {
  readonly title: string;
  readonly icon?: string | undefined;
  /** The rows, if the page is a database. */
  readonly grid?: Grid | undefined;
  /** The properties at the top of a row's page. @param names The columns of its database. */
  properties(names: readonly string[]): readonly Property[];
  /** Converts the page without its title. @param cells The row's values by column, which the text omits. */
  markdown(targets: Targets, cells?: ReadonlyMap<string, string>): string;
}
