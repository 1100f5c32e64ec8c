/** Importing folders, archives, documents and the exports of other apps. */

/** The origin of the files. `files` is any folder or archive, such as an Obsidian vault. */
export type ImportApp = 'files' | 'notion' | 'evernote' | 'joplin' | 'keep' | 'word';

/**
 * - `system`: a file of the operating system or an app's settings, such as `.DS_Store`.
 * - `deleted`: in the other app's trash.
 * - `encrypted`: needs the other app's password.
 * - `missing`: named by a note, but absent from the export.
 * - `damaged`: cannot be read.
 * - `unsupported`: has no counterpart in Ringleaf.
 * - `link`: a symbolic link.
 * - `name`: the path is unsafe or too long for a key.
 * - `size`: larger than a file may be.
 */
export type LeftOutReason =
  | 'system'
  | 'deleted'
  | 'encrypted'
  | 'missing'
  | 'damaged'
  | 'unsupported'
  | 'link'
  | 'name'
  | 'size';
