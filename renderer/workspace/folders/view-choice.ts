import type { TableSchema } from '../../../main/contract/index.ts';
import type { ListEntry } from '../../client/key-tree.ts';

/** Whether a folder is shown as a list or as a table. The table's `FolderView` implements it. */
export interface ViewChoice {
  readonly view: 'list' | 'table';
  readonly settings: { readonly view?: 'list' | 'table' | undefined };
  choose(view: 'list' | 'table'): void;
  chooseDefault(entries: readonly ListEntry[]): void;
  followSchema(schema: TableSchema): void;
}
