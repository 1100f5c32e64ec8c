/** Expands the lines of a backup into those of an ordinary export, and names what cannot be read. */
import { dirname } from 'node:path';
import { PARTS_BUCKET } from '../../../../p2p/index.ts';
import type { BackupDamage, LostEntry } from '../../../contract/index.ts';
import type { FileLine } from '../../../base/formats/json-lines.ts';
import { manifestsIn } from '../../../base/formats/manifest.ts';
import { importCommand, LINE_BYTES_MAX } from '../backup-line.ts';
import type { Cipher } from './cipher.ts';
import { type ExpectedLines, nameOfLine } from './line-index.ts';
import { backupLineOf, fileLines, splitPlaintextLines, readPart } from './stored-parts.ts';

const LOST_MAX = 100;

export interface Salvage {
  /** `undefined` if the backup has no intact index of its lines. */
  readonly expected: ExpectedLines | undefined;
}

export class BackupReader {
  readonly #file: string;
  readonly #cipher: Cipher;
  readonly #salvage: Salvage | undefined;
  readonly #lost: LostEntry[] = [];
  #lostCount = 0;
  #isUnverified: boolean;
  /** The intact parts since the last key. The parts of a file directly precede its key. */
  readonly #parts = new Set<string>();
  #lacksPart = false;

  /** @param salvage Present if the file differs from its receipt. */
  constructor(file: string, cipher: Cipher, salvage: Salvage | undefined) {
    this.#file = file;
    this.#cipher = cipher;
    this.#salvage = salvage;
    this.#isUnverified = salvage !== undefined && salvage.expected === undefined;
  }

  /** Valid after `lines` has been read. */
  get damage(): BackupDamage | undefined {
    if (this.#lostCount === 0 && !this.#isUnverified) return undefined;
    return { count: this.#lostCount, first: this.#lost, ...(this.#isUnverified && { unverified: true }) };
  }

  async *lines(): AsyncGenerator<string, void> {
    const expected = this.#salvage?.expected;
    const lines = this.#salvage
      ? splitPlaintextLines(this.#cipher.salvage(this.#file))
      : fileLines(this.#file, this.#cipher);
    try {
      // The empty line keeps the numbers of the others, by which an interrupted restore continues.
      for await (const line of lines) yield (await this.#expand(line)) ?? '\n';
    } catch {
      // The import keeps the lines that were read. Only an index can name the rest.
      this.#isUnverified ||= expected === undefined;
    }
    for await (const name of expected?.missing() ?? []) this.#lose({ ...name, reason: 'damaged' });
  }

  async #expand(line: FileLine): Promise<string | undefined> {
    const { bytes = Buffer.alloc(0) } = line;
    if (this.#salvage?.expected?.accept(bytes) === false) return undefined;
    const name = nameOfLine(bytes);
    try {
      const { hashes, expand } = backupLineOf(line);
      const contents = await this.#readPartContents(hashes);
      if (contents === undefined) return this.#lose(name && { ...name, reason: 'contents' });
      const text = expand(contents);
      if (name?.bucket === PARTS_BUCKET) this.#parts.add(name.key ?? '');
      else this.#checkKey(hashes.length === 0 ? line : { ...line, bytes: Buffer.from(text) });
      return text;
    } catch {
      return this.#lose(name && { ...name, reason: 'damaged' });
    }
  }

  /**
   * Names a file that lacks parts. Its line is still imported, because the team may have them.
   * @throws ApiError if the line is invalid.
   */
  #checkKey(line: FileLine): void {
    const command = this.#lacksPart || this.#salvage !== undefined ? importCommand(line, true) : undefined;
    if (command?.kind === 'import') {
      const isWhole = manifestsIn(command.siblings).every(({ parts }) =>
        parts.every(({ key }) => this.#parts.has(key)),
      );
      if (!isWhole) this.#lose({ bucket: command.bucket, key: command.key, reason: 'contents' });
    }
    this.#parts.clear();
    this.#lacksPart = false;
  }

  /** @param entry `undefined` if the line's name is unreadable. */
  #lose(entry: LostEntry | undefined): undefined {
    if (entry === undefined) this.#isUnverified = true;
    else if (entry.bucket === PARTS_BUCKET && entry.key !== undefined) this.#lacksPart = true;
    else {
      this.#lostCount += 1;
      if (this.#lost.length < LOST_MAX) this.#lost.push(entry);
    }
    return undefined;
  }

  /** Returns `undefined` if one of them is missing or damaged, or if they would not fit into a line. */
  async #readPartContents(hashes: readonly Buffer[]): Promise<Buffer[] | undefined> {
    const contents: Buffer[] = [];
    let room = LINE_BYTES_MAX;
    for (const hash of hashes) {
      const bytes = await readPart(dirname(this.#file), this.#cipher, hash);
      if (bytes === undefined || bytes.length > room) return undefined;
      room -= bytes.length;
      contents.push(bytes);
    }
    return contents;
  }
}
