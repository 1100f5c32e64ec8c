/** A file system in memory, with the user's operations and the mirror's `Disk` port. */
import { buffer } from 'node:stream/consumers';
import { parentPathOf } from '../../../../../main/exchange/mirror/names.ts';
import type { Disk, Stat } from '../../../../../main/exchange/mirror/ports.ts';

/** Outlives its name, as a file that a program has open does. */
export interface Inode {
  id: number;
  readonly kind: Stat['kind'];
  bytes: Buffer;
  modified: number;
  changed: number;
}

/** LibreOffice's lock file for a document. */
export function lockOf(path: string): string {
  return path.replace(/[^/]+$/, '.~lock.$&#');
}

export class MemoryDisk {
  readonly nodes = new Map<string, Inode>();
  /** Receives the path of each change outside the marker folder. */
  onChange: (path: string) => void = () => undefined;
  /** The port then accepts any letter case, as NTFS and APFS do. The user's operations take `spelled` paths. */
  ignoresCase = false;
  /** A renamed file then gets another id, as on FAT. */
  changesIds = false;
  /** The files that visible processes have open. */
  readonly opened = new Map<Inode, 'read' | 'write'>();
  /** The simulated state of record locks. */
  recordLocks: 'held' | 'free' | 'unknown' = 'free';
  /** Whether the system says in time which files are open. */
  isAnswering = true;
  #clock = 0;
  #bootedAt = 0;

  reboot(): void {
    this.#bootedAt = this.#clock += 1;
  }

  /** Returns a function that closes the file, which causes no event. */
  open(path: string, access: 'read' | 'write'): () => void {
    const inode = this.nodes.get(path) ?? this.#add(path, 'file');
    this.opened.set(inode, access);
    return () => void this.opened.delete(inode);
  }

  /** The path as listings show it, as far as it exists. */
  spelled(path: string): string {
    if (!this.ignoresCase || path === '' || this.nodes.has(path)) return path;
    const parent = parentPathOf(path);
    const found = [...this.nodes.keys()].find((other) => other.toLowerCase() === path.toLowerCase());
    return found ?? this.spelled(parent) + path.slice(parent.length);
  }

  /** Gives every file another id, as connecting a network drive again may. */
  remount(): void {
    for (const inode of this.nodes.values()) inode.id = this.#clock += 1;
    this.onChange('');
  }

  /** The texts of the files outside the marker folder, except locks. */
  get texts(): Record<string, string> {
    const files = [...this.nodes].filter(([path, { kind }]) => kind === 'file' && !/^\.ringleaf|\.~lock\./.test(path));
    return Object.fromEntries(files.map(([path, { bytes }]) => [path, bytes.toString()]));
  }

  /** Writes in place, and creates the file and its folders if necessary. */
  write(path: string, text: string | Buffer): void {
    this.writeTo(this.nodes.get(path) ?? this.#add(path, 'file'), text);
  }

  writeTo(inode: Inode, text: string | Buffer): void {
    inode.bytes = Buffer.from(text);
    inode.modified = inode.changed = this.#clock += 1;
    for (const [path, other] of this.nodes) if (other === inode) this.#changed(path);
  }

  /** Saves as most editors do: another file takes the name. */
  replace(path: string, text: string): void {
    this.writeTo(this.#add(path, 'file'), text);
  }

  rename(from: string, to: string): void {
    this.#addFolder(parentPathOf(to));
    for (const [path, inode] of this.#below(from)) {
      this.nodes.delete(path);
      this.nodes.set(to + path.slice(from.length), inode);
      if (path === from) inode.changed = this.#clock += 1;
      if (path === from && this.changesIds) inode.id = this.#clock;
    }
    this.#changed(from);
    this.#changed(to);
  }

  remove(path: string): void {
    for (const [below] of this.#below(path)) this.nodes.delete(below);
    this.#changed(path);
  }

  /** @param step Runs before each operation. It may throw, or change the disk. */
  port(step: (operation: string, path: string) => void): Disk {
    const run = async <T>(operation: string, path: string, work: () => T): Promise<T> => {
      await Promise.resolve();
      step(operation, path);
      return work();
    };
    const need = (path: string, kind: Stat['kind']): Inode => {
      const inode = this.nodes.get(this.spelled(path));
      if (inode?.kind !== kind) throw Object.assign(new Error(`ENOENT: ${path}`), { code: 'ENOENT' });
      return inode;
    };
    const place = (from: string, to: string): boolean => {
      need(from, 'file');
      need(parentPathOf(to), 'folder');
      if (this.nodes.has(this.spelled(to))) return false;
      this.rename(this.spelled(from), this.spelled(to));
      return true;
    };
    const stat: Disk['stat'] = (path) => run('stat', path, () => statOf(this.nodes.get(this.spelled(path))));
    return {
      stat,
      statNow: stat,
      list: (folder) =>
        run('list', folder, () => {
          need(folder, 'folder');
          const paths = [...this.nodes.keys()].filter(
            (path) => path !== '' && parentPathOf(path) === this.spelled(folder),
          );
          return paths.map((path) => path.slice(path.lastIndexOf('/') + 1));
        }),
      async *read(path, range) {
        yield await run('read', path, () => need(path, 'file').bytes.subarray(range?.start, range?.end));
      },
      isTruncated: () => Promise.resolve(false),
      create: async (path, content) => {
        await run('create', path, () => need(parentPathOf(path), 'folder') && this.write(path, ''));
        const bytes = await buffer(content);
        await run('fill', path, () => this.writeTo(need(path, 'file'), bytes));
      },
      rename: (from, to) =>
        run('rename', from, () =>
          this.nodes.get(from)?.kind === 'folder' ? this.rename(from, to) : void place(from, to),
        ),
      place: (from, to) => run('place', to, () => place(from, to)),
      remove: (path) => run('remove', path, () => this.remove(path)),
      makeFolder: (path) => run('makeFolder', path, () => this.#addFolder(this.spelled(path))),
      removeFolder: (path) =>
        run('removeFolder', path, () => {
          const isEmpty = this.nodes.get(path)?.kind === 'folder' && this.#below(path).length === 1;
          if (isEmpty) this.remove(path);
          return isEmpty;
        }),
      syncFolder: (path) => run('syncFolder', path, () => undefined),
      listOpenFiles: () =>
        run('listOpenFiles', '', () => {
          const opened = new Map(this.opened);
          const accessTo = async (path: string) => {
            const inode = this.nodes.get(this.spelled(path));
            return inode && opened.get(inode);
          };
          return this.isAnswering ? { accessTo, recordLocksOn: async () => this.recordLocks } : undefined;
        }),
      bootedAtMs: () => this.#bootedAt,
      roomBytes: () => Promise.resolve(Infinity),
    };
  }

  #below(folder: string): readonly (readonly [string, Inode])[] {
    return [...this.nodes].filter(([path]) => folder === '' || path === folder || path.startsWith(`${folder}/`));
  }

  #addFolder(path: string): void {
    if (!this.nodes.has(path)) this.#add(path, 'folder');
  }

  #add(path: string, kind: Stat['kind']): Inode {
    if (path !== '') this.#addFolder(parentPathOf(path));
    const now = (this.#clock += 1);
    const inode = { id: now, kind, bytes: Buffer.alloc(0), modified: now, changed: now };
    this.nodes.set(path, inode);
    this.#changed(path);
    return inode;
  }

  #changed(path: string): void {
    if (path === '.ringleafignore') this.onChange('');
    else if (!path.startsWith('.ringleaf')) this.onChange(path);
  }
}

function statOf(inode: Inode | undefined): Stat | undefined {
  if (inode === undefined) return undefined;
  const { id, kind, bytes, modified, changed } = inode;
  return {
    kind,
    size: bytes.length,
    stamp: [id, modified, changed].join(),
    modified: `${modified}`,
    modifiedMs: modified,
    id: `${id}`,
  };
}
