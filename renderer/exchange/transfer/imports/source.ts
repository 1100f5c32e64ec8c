/** Describes and lists the files and folders that the user dropped or picked for an import. */
import { isLitter } from '../../../../main/shared/litter.ts';
import { validateName } from '../../../client/key-name.ts';
import type { Picked } from '../../../context/overlays.svelte.ts';
import { sanitizeFileName } from '../../../content/files/file-title.ts';
import { decodeText } from '../../../../main/shared/decode-text.ts';

export interface SourceFile {
  /** Relative to the source, with `/` between segments. */
  readonly path: string;
  readonly file: File;
  /** The browser could not open this file or folder. */
  readonly isUnreadable?: true;
}

/* eslint-disable ringleaf/no-bare-text -- stored as folder names */
/** These apps name their exports with ids and timestamps. */
const GENERATED_NAMES = [
  [/(?:^|_)Export(?:Block)?-[\da-f-]{36}/, 'Notion'],
  [/^takeout(?:-\d|$)/i, 'Google Keep'],
] as const;
const SEVERAL_NAME = 'Imported';
const NOTEBOOKS_NAME = 'Evernote';
/* eslint-enable ringleaf/no-bare-text */

const BACKUP_START = /^\s*\{\s*"bucket"\s*:/;
const BACKUP_START_BYTES = 64;
const BACKUP_MARKER = 'ringleaf-backups.json';
/** Stands for a system file or folder. The member lists it as left out, and needs none of its content. */
const UNREAD = new File([], '');

/** Converts the files of a file input. An input with `webkitdirectory` yields one folder. */
export function pickedIn(files: readonly File[]): readonly Picked[] {
  const [root = ''] = files[0]?.webkitRelativePath.split('/') ?? [];
  return root === '' ? files.map((file) => ({ name: file.name, file })) : [{ name: root, folder: files }];
}

/** The suggested name of a new folder: "Recipes.enex" becomes "Recipes". */
export function folderNameOf(items: readonly Picked[]): string {
  if (items.length > 1 && items.every(({ name }) => /\.enex$/i.test(name))) return NOTEBOOKS_NAME;
  const names = new Set(
    items.map(({ name, folder }) => {
      const stem = folder === undefined ? name.replace(/(?:\.tar)?\.[^.]*$/, '') : name;
      return GENERATED_NAMES.find(([pattern]) => pattern.test(stem))?.[1] ?? sanitizeFileName(stem);
    }),
  );
  let [name = SEVERAL_NAME] = names.size === 1 ? names : [];
  // A file name can be longer than a folder name may be.
  while (validateName('bucket', name) !== null) name = name.replace(/\s*.$/su, '');
  return name;
}

/** Whether the source is an app's export or a folder, as opposed to single documents. */
export function isCollection(items: readonly Picked[]): boolean {
  return items.some(({ name, folder }) => folder !== undefined || /\.(?:zip|tar|enex|jex)$/i.test(name));
}

/** Whether the file is a JSON Lines backup. The command line writes backups under any name. */
export async function isBackup(file: File): Promise<boolean> {
  if (/\.(?:jsonl|ndjson)$/i.test(file.name)) return true;
  const start = await file
    .slice(0, BACKUP_START_BYTES)
    .arrayBuffer()
    .catch(() => new ArrayBuffer(0));
  return BACKUP_START.test(decodeText(new Uint8Array(start), { isPartial: true })?.value ?? '');
}

/** Whether the folder holds daily backups. */
export function isBackupFolder({ name, folder }: Picked): Promise<boolean> {
  return new Promise((resolve) => {
    if (folder === undefined || !('createReader' in folder))
      resolve(folder?.some(({ webkitRelativePath }) => webkitRelativePath === `${name}/${BACKUP_MARKER}`) === true);
    else
      folder.getFile(
        BACKUP_MARKER,
        {},
        () => resolve(true),
        () => resolve(false),
      );
  });
}

/** The size of the source in bytes, or `null` if a dropped folder has to be walked to know it. */
export function pickedItemsSize(items: readonly Picked[]): number | null {
  let bytes = 0;
  for (const { name, file, folder } of items) {
    if (folder === undefined) bytes += file.size;
    else if ('createReader' in folder) return null;
    else for (const one of listed(folder, name, '')) bytes += one.file.size;
  }
  return bytes;
}

/** Lists the files lazily. The paths in a single folder omit the folder's name, as the member's do. */
export async function* listPickedFiles(items: readonly Picked[]): AsyncGenerator<SourceFile> {
  const taken = new Set<string>();
  for (const { name, file, folder } of items) {
    // The member would join two files that are uploaded under one path.
    let path = name;
    for (let number = 2; taken.has(path); number += 1) path = name.replace(/(\.[^.]*)?$/, ` (${number})$1`);
    taken.add(path);
    const prefix = items.length === 1 ? '' : `${path}/`;
    if (folder === undefined) yield { path, file };
    else if ('createReader' in folder) yield* walk(folder, prefix);
    else yield* listed(folder, name, prefix);
  }
}

function* listed(files: readonly File[], folderName: string, prefix: string): Generator<SourceFile> {
  for (const file of files) {
    const path = prefix + file.webkitRelativePath.slice(folderName.length + 1);
    yield { path, file: isLitter(path) ? UNREAD : file };
  }
}

/** A file or folder that the browser cannot read. */
export class UnreadableError extends Error {
  override readonly name = 'UnreadableError';
  readonly path: string;

  constructor(path: string) {
    super(path);
    this.path = path;
  }
}

async function* walk(directory: FileSystemDirectoryEntry, prefix: string): AsyncGenerator<SourceFile> {
  const reader = directory.createReader();
  for (;;) {
    const entries = await new Promise<readonly FileSystemEntry[] | null>((resolve) =>
      reader.readEntries(resolve, () => resolve(null)),
    );
    if (entries === null) yield { path: prefix || directory.name, file: UNREAD, isUnreadable: true };
    if (entries === null || entries.length === 0) return;
    const isEntered = ({ isDirectory, name }: FileSystemEntry): boolean => isDirectory && !isLitter(prefix + name);
    yield* await Promise.all(entries.filter((one) => !isEntered(one)).map((one) => open(one, prefix + one.name)));
    for (const entry of entries.filter(isEntered))
      yield* walk(entry as FileSystemDirectoryEntry, `${prefix}${entry.name}/`);
  }
}

function open(entry: FileSystemEntry, path: string): Promise<SourceFile> {
  if (isLitter(path)) return Promise.resolve({ path, file: UNREAD });
  return new Promise((resolve) =>
    (entry as FileSystemFileEntry).file(
      (file) => resolve({ path, file }),
      () => resolve({ path, file: UNREAD, isUnreadable: true }),
    ),
  );
}
