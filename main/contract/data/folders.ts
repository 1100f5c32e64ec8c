/** The titles of top-level folders. A folder's bucket name is its permanent id, and its title by default. */

export interface FolderCalls {
  folderTitle: (params: { readonly bucket: string }) => FolderTitle;
  /** Renames a folder with one write. No key moves. */
  setFolderTitle: (params: FolderTitle) => FolderTitle;
  /** Lists the folders that were given a title, from this device's copy. */
  folderTitles: (params: Record<string, never>) => { readonly folders: readonly TitledFolder[] };
  /** Lists the buckets of programs that have columns, with or without rows, from this device's copy. */
  declaredTables: (params: Record<string, never>) => { readonly tables: readonly string[] };
  /** Finds the folders that have a title now. Writes nothing. */
  findFolder: (params: { readonly title: string }) => FoundFolder;
  /**
   * Like `findFolder`, but if no folder has the title, `bucket` gets it. The new folder is listed once it has a key, or
   * after `keepFolder`.
   */
  claimFolder: (params: { readonly title: string }) => FoundFolder;
}

export interface FolderTitle {
  readonly bucket: string;
  readonly title: string;
}

export interface TitledFolder extends FolderTitle {
  /** Newest first. Links may still use them. */
  readonly formerTitles: readonly string[];
}

export interface FoundFolder {
  /** The buckets with this title that have keys, or were created in a window and not deleted. */
  readonly existing: readonly string[];
  /** The first of `existing`, or the bucket for a new folder: the title, with a generation if it was used before. */
  readonly bucket: string;
  /** The title is also the name of a bucket that has keys, deleted keys, settings or a title. */
  readonly isBucketName: boolean;
  /** Partitions with no reachable owner, if they may hold all keys of another bucket with this title. */
  readonly partial?: readonly number[];
}
