/** Flattens favourites, folders, subfolders and saved views into the visible rows of the tree. */
import type { KeyName, SavedView } from '../../../main/contract/index.ts';
import { compareNames } from '../../ui/format/name-order.ts';
import type { Subfolders } from './subfolders.ts';

/** `key` is a favourite's key, or a folder's prefix. */
interface TreeNode extends KeyName {
  /** `more` stands for the subfolders that the listing has not reached. */
  readonly kind: 'favourite' | 'folder' | 'table' | 'view' | 'more';
  readonly view?: SavedView;
}

export interface TreeRow extends TreeNode {
  readonly id: string;
  readonly parentId: string | undefined;
  /** `level` and `position` count from 1. */
  readonly level: number;
  readonly position: number;
  readonly setSize: number;
  /** `undefined` for a row without children. */
  readonly isExpanded: boolean | undefined;
}

export interface TreeSource {
  readonly favourites: readonly KeyName[];
  readonly buckets: readonly string[];
  readonly tables: { isTable(bucket: string): boolean; viewsOf(bucket: string): readonly SavedView[] };
  /** Both by `folderId`. */
  readonly subfolders: ReadonlyMap<string, Subfolders>;
  readonly expanded: ReadonlySet<string>;
  readonly emptySubfolders?: { pathsIn(folder: KeyName): readonly string[] };
}

export function treeRows(source: TreeSource): readonly TreeRow[] {
  const { favourites, buckets, tables } = source;
  const roots = [
    ...favourites.map((name): TreeNode => ({ ...name, kind: 'favourite' })),
    ...buckets.map((bucket): TreeNode => ({ bucket, key: '', kind: tables.isTable(bucket) ? 'table' : 'folder' })),
  ];
  return rowsOf(source, roots, undefined);
}

export function folderId({ bucket, key }: KeyName): string {
  return JSON.stringify([bucket, key]);
}

export function isFolderRow({ kind }: Pick<TreeRow, 'kind'>): boolean {
  return kind === 'folder' || kind === 'table';
}

function rowsOf(source: TreeSource, nodes: readonly TreeNode[], parent: TreeRow | undefined): readonly TreeRow[] {
  return nodes.flatMap((node, index) => {
    const id = isFolderRow(node) ? folderId(node) : JSON.stringify([node.bucket, node.view?.id ?? node.key, node.kind]);
    const children = isFolderRow(node) ? childrenOf(source, node) : [];
    const row: TreeRow = {
      ...node,
      id,
      parentId: parent?.id,
      level: (parent?.level ?? 0) + 1,
      position: index + 1,
      setSize: nodes.length,
      isExpanded: children.length === 0 ? undefined : source.expanded.has(id),
    };
    return row.isExpanded === true ? [row, ...rowsOf(source, children, row)] : [row];
  });
}

/** A table shows the rows of its subfolders itself, so only its views are children. */
function childrenOf({ tables, subfolders, emptySubfolders }: TreeSource, folder: TreeNode): readonly TreeNode[] {
  const { bucket, key } = folder;
  const found = folder.kind === 'folder' ? subfolders.get(folderId(folder)) : undefined;
  const listed = found?.paths ?? [];
  const empty = (folder.kind === 'folder' ? emptySubfolders?.pathsIn(folder) : undefined) ?? [];
  const paths = empty.length === 0 ? listed : [...new Set([...listed, ...empty])].sort(compareNames);
  return [
    ...(key === '' ? tables.viewsOf(bucket) : []).map((view): TreeNode => ({ bucket, key, kind: 'view', view })),
    ...paths.map((path): TreeNode => ({ bucket, key: path, kind: 'folder' })),
    ...(found?.hasMore === true ? [{ bucket, key, kind: 'more' } as const] : []),
  ];
}
