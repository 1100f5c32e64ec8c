/** Keeps the system's list of open files for one pass. A pass that changes no existing file never asks for it. */
import { baseNameOf } from '../names.ts';
import type { Disk, OpenFiles } from '../ports.ts';
import type { MirrorTree } from '../tree.ts';

export class OpenFilesCache {
  readonly #disk: Disk;
  readonly #tree: MirrorTree;
  #answer: Promise<OpenFiles | undefined> | undefined;

  constructor(disk: Disk, tree: MirrorTree) {
    this.#disk = disk;
    this.#tree = tree;
  }

  /** `undefined` if the system has not answered. */
  get(): Promise<OpenFiles | undefined> {
    const { found, ignored } = this.#tree;
    return (this.#answer ??= this.#disk.listOpenFiles(new Set([...found.keys(), ...ignored.keys()].map(baseNameOf))));
  }

  clear(): void {
    this.#answer = undefined;
  }
}
