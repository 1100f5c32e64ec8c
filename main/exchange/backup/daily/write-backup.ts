/** Writes one backup into a set: the parts that the set lacks, then the receipt, then the backup's name. */
import { open, readFile, rm, type FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { ExportOutcome } from '../../../../p2p/index.ts';
import type { LastBackup } from '../../../contract/index.ts';
import { syncFolder, temporaryIn, writeDurably } from '../../../base/disk/durable.ts';
import { hashOfFile } from '../../../base/disk/local-file.ts';
import { OfflineDeviceCollector } from '../../../base/engine/away.ts';
import { expectWithRetry } from '../../../base/engine/backoff.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { sha256 } from '../../../data/files/parts.ts';
import { partNameOf } from '../../../base/formats/manifest.ts';
import { exportLines } from '../transfer-export.ts';
import { listStoredBackups, makeFolderWithoutParents, receiptFile } from './backup-set.ts';
import {
  CONTENTS_DIR,
  BACKUP_INDEX_DIR,
  BACKUP_KEY_FILE,
  partListPath,
  partPath,
  stemOf,
  lineIndexPath,
} from './layout.ts';
import { readPart, storedKeyLine, storedPartLine } from './stored-parts.ts';
import { writeVerified, type Writing } from './verified-file.ts';
import { renameWithRetry } from '../../../base/disk/rename.ts';
import { indexOfLines } from './line-index.ts';

/** Lines are joined up to this length, because each write has a fixed cost. */
const CHUNK_CHARS = 256 * 1024;

export interface BackupOrder extends Writing {
  readonly engine: Engine;
  readonly set: string;
  readonly wallMs: number;
  /** The bytes of the key file, in an encrypted set. */
  readonly keyFile: Uint8Array | undefined;
  /** Called for each key that is exported. */
  readonly onKey: () => void;
}

export type WrittenBackup = LastBackup & { readonly hasHoles?: boolean };

export async function writeBackup(order: BackupOrder): Promise<WrittenBackup> {
  const { set, cipher, wallMs, signal } = order;
  await restoreKeyFile(order);
  await makeFolderWithoutParents(join(set, BACKUP_INDEX_DIR));
  const [newest] = await listStoredBackups(set);
  const stem = stemOf(wallMs, (newest?.sequence ?? 0) + 1);
  const file = join(set, `${stem}.jsonl${cipher.extension}`);
  const at = new Date(wallMs).toISOString();
  const listPath = temporaryIn(join(set, BACKUP_INDEX_DIR));
  const list = await open(listPath, 'wx', 0o600);
  const lines = new BackupLines(order, list);
  try {
    const { bytes } = await writeVerified(file, lines.chunks(), order, async (verified, temporary) => {
      const index = await writeVerified(lineIndexPath(set, stem), indexOfLines(temporary, cipher), order);
      await lines.sync();
      await list.close();
      const contentsSha256 = await hashOfFile(listPath, signal);
      await renameWithRetry(listPath, partListPath(set, stem));
      await receiptFile(set, stem).write({
        at,
        complete: lines.gaps.complete,
        sha256: verified.sha256,
        contentsSha256,
        linesSha256: index.sha256,
      });
    });
    await syncFolder(set);
    return { at, file, bytes, verified: true, ...lines.gaps, hasHoles: lines.hasHoles };
  } finally {
    await list.close().catch(() => undefined);
    await rm(listPath, { force: true }).catch(() => undefined);
  }
}

/** No backup of the set can be opened without the key file, so each run compares it with this device's copy. */
async function restoreKeyFile({ set, keyFile }: BackupOrder): Promise<void> {
  if (keyFile === undefined) return;
  const path = join(set, BACKUP_KEY_FILE);
  const found = await readFile(path).catch(() => undefined);
  if (found?.equals(keyFile) !== true) await writeDurably(path, keyFile);
}

/**
 * Returns the devices that may hold something that the backup lacks, or `undefined` if all of `away` have signed off.
 * @param before The sign-offs at the start. Their witnesses must still be online at the end.
 */
async function missedAmong(
  engine: Engine,
  away: readonly string[],
  before: readonly string[],
): Promise<readonly string[] | undefined> {
  const { signedOff: after } = await expectWithRetry(engine, { kind: 'roll-call' }, 'roll-call');
  const missed = away.filter((member) => !before.includes(member) || !after.includes(member));
  return away.length > 0 && missed.length === 0 ? undefined : missed;
}

/** The team's export, with the contents of files moved into the set's store. */
class BackupLines {
  /** Nobody has listed some partition, so no sign-off makes up for it. */
  hasHoles = false;
  readonly #order: BackupOrder;
  /** Receives the name of each part. */
  readonly #list: FileHandle;
  /** The folders that have received a part. */
  readonly #folders = new Set<string>();
  #away: readonly string[] | undefined;
  #signedOff: readonly string[] = [];
  #withoutContents = 0;

  constructor(order: BackupOrder, list: FileHandle) {
    this.#order = order;
    this.#list = list;
  }

  /** Valid after `chunks()` has been read. */
  get gaps(): Pick<LastBackup, 'complete' | 'away' | 'signedOff' | 'withoutContents'> {
    const away = this.#away;
    const withoutContents = this.#withoutContents;
    return {
      complete: away === undefined && withoutContents === 0,
      ...(away !== undefined && { away }),
      ...(this.#signedOff.length > 0 && { signedOff: this.#signedOff }),
      ...(withoutContents > 0 && { withoutContents }),
    };
  }

  async *chunks(): AsyncGenerator<Buffer, void> {
    const { engine, signal, onKey } = this.#order;
    const { signedOff, inAllRings } = await expectWithRetry(engine, { kind: 'roll-call' }, 'roll-call');
    const offline = new OfflineDeviceCollector();
    const unheard = new Set<string>();
    let text = '';
    for await (const line of exportLines(engine, undefined, {
      isReachable: true,
      onStale: (missed) => offline.note({ ...missed, isMaybeStale: true }),
      onUnheard: (members) => {
        offline.note({ unheard: members });
        for (const member of members) unheard.add(member);
      },
      onPage: (page) => {
        offline.note(page);
        this.hasHoles ||= page.partial.length > 0;
      },
      partLine: (key, read) => this.#partLine(key, read),
      keyLine: (bucket, key, found) => this.#keyLine(bucket, key, found),
    })) {
      signal.throwIfAborted();
      if (line.kind === 'key') onKey();
      if (line.isWithoutContents === true) this.#withoutContents += 1;
      text += line.text;
      if (text.length < CHUNK_CHARS) continue;
      yield Buffer.from(text);
      text = '';
    }
    const isExcused = (member: string): boolean => !unheard.has(member) || inAllRings.includes(member);
    const excused = this.hasHoles ? [] : signedOff.filter(isExcused);
    if (offline.gaps.maybeStale) this.#away = await missedAmong(engine, offline.field.away ?? [], excused);
    this.#signedOff = signedOff.filter((member) => this.#away?.includes(member) !== true);
    yield Buffer.from(text);
  }

  async sync(): Promise<void> {
    await this.#list.sync();
    for (const folder of this.#folders) await syncFolder(folder);
    if (this.#folders.size > 0) await syncFolder(join(this.#order.set, CONTENTS_DIR));
  }

  /** A part is fetched from the team only if the set has no intact copy. */
  async #partLine(key: string, read: () => Promise<ExportOutcome | undefined>): Promise<string | undefined> {
    const hash = partNameOf(key)?.hash;
    if (hash === undefined) return undefined;
    if (!(await this.#has(hash))) {
      const bytes = (await read())?.siblings.find(({ value }) => value && sha256(value).equals(hash))?.value;
      if (bytes === undefined) return undefined;
      await this.#store(hash, bytes);
    }
    return storedPartLine(key, await this.#listed(hash));
  }

  #keyLine(bucket: string, key: string, found: ExportOutcome): Promise<string> {
    return storedKeyLine(bucket, key, found, async (bytes) => {
      const hash = sha256(bytes);
      if (!(await this.#has(hash))) await this.#store(hash, bytes);
      return { hash, name: await this.#listed(hash) };
    });
  }

  async #has(hash: Buffer): Promise<boolean> {
    return (await readPart(this.#order.set, this.#order.cipher, hash)) !== undefined;
  }

  /** Adds a part to the backup's list, and returns its name. */
  async #listed(hash: Buffer): Promise<string> {
    const name = this.#order.cipher.partName(hash);
    await this.#list.appendFile(`${name}\n`);
    return name;
  }

  async #store(hash: Buffer, bytes: Uint8Array): Promise<void> {
    const path = partPath(this.#order.set, this.#order.cipher.partName(hash));
    const folder = dirname(path);
    if (!this.#folders.has(folder)) {
      await makeFolderWithoutParents(dirname(folder));
      await makeFolderWithoutParents(folder);
      this.#folders.add(folder);
    }
    await writeVerified(path, [bytes], this.#order);
  }
}
