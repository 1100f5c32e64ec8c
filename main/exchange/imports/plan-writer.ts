/** Checks the items of a reader and writes them as a plan. For files, it runs in the worker. */
import { open, realpath } from 'node:fs/promises';
import { dirname, join, sep } from 'node:path';
import { isInternalBucket } from '../../../p2p/index.ts';
import { VALUE_BYTES_MAX } from '../../../p2p/bounds.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { ImportApp, ImportCounts, KeyName, LeftOutFile, LeftOutReason } from '../../contract/index.ts';
import { syncFolder } from '../../base/disk/durable.ts';
import { readFileState } from '../../base/disk/local-file.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import { essenceOf } from '../../shared/content-type.ts';
import { hashOfBytes } from '../../base/formats/content-hash.ts';
import { FILE_BYTES_MAX, isFileType } from '../../base/formats/manifest.ts';
import { toBucket, toKey } from '../../base/formats/names.ts';
import { DEFAULT_CONTENT_TYPE } from '../../base/formats/values.ts';
import type { FileWriter } from '../../base/runtime/block-file.ts';
import type { DataFiles } from '../../base/runtime/data-files.ts';
import { CONTENT_FILE, PLAN_FILE, type PlanSummary, type Step, type ValueStep } from './plan.ts';
import type { ReadJob, ReadOptions } from './read-thread.ts';
import type { Item, ReadContext, TableItem, ValueItem } from './reader.ts';
import { Scratch } from './scratch.ts';
import { ArchiveError } from './sources/archives.ts';
import { diskEntry, streamed, type FileEntry } from './sources/entry.ts';

/** The number of left-out things that are named for each reason. */
const NAMED_MAX = 100;
const NAME_CHARS_MAX = 1_024;

/** Writes the plan of items that need no parsing, in the member's own thread. */
export async function planOfItems(
  files: DataFiles,
  items: AsyncIterable<Item>,
  { folder, bucket, prefix }: Omit<ReadJob, 'given'>,
  { signal, onSteps }: ReadOptions,
): Promise<PlanSummary> {
  const scratch = new Scratch(files, folder);
  await scratch.create();
  const writer: PlanWriter = new PlanWriter(scratch, { bucket, prefix }, () => {
    signal.throwIfAborted();
    onSteps(writer.steps);
  });
  try {
    for await (const item of items) await writer.add(item);
  } catch (error) {
    writer.close();
    throw error;
  }
  return writer.finish('ringleaf');
}

export class PlanWriter {
  readonly #scratch: Scratch;
  readonly #target: Pick<ReadContext, 'bucket' | 'prefix'>;
  readonly #onProgress: () => void;
  readonly #plan: FileWriter;
  readonly #content: FileWriter;
  /** The files that the plan needs. */
  readonly #needed: Set<string>;
  readonly #keys = new Set<string>();
  readonly #buckets = new Set<string>();
  readonly #tables = new Set<string>();
  readonly #counts = { notes: 0, records: 0, pictures: 0, files: 0, bytes: 0 };
  readonly #leftOut: LeftOutFile[] = [];
  readonly #leftOutCounts: Partial<Record<LeftOutReason, number>> = {};
  #steps = 0;
  #contentBytes = 0;

  constructor(scratch: Scratch, target: Pick<ReadContext, 'bucket' | 'prefix'>, onProgress: () => void) {
    this.#scratch = scratch;
    this.#target = target;
    this.#onProgress = onProgress;
    const plan = join(scratch.folder, PLAN_FILE);
    const content = join(scratch.folder, CONTENT_FILE);
    this.#plan = scratch.files.create(plan);
    this.#content = scratch.files.create(content);
    this.#needed = new Set([plan, content]);
  }

  get steps(): number {
    return this.#steps;
  }

  async add(item: Item): Promise<void> {
    if (item.kind === 'left-out') this.leaveOut(item);
    else await (item.kind === 'table' ? this.#addTable(item) : this.#addValue(item));
    this.#onProgress();
  }

  leaveOut({ name, reason }: LeftOutFile): void {
    const count = (this.#leftOutCounts[reason] ?? 0) + 1;
    this.#leftOutCounts[reason] = count;
    if (count <= NAMED_MAX) this.#leftOut.push({ name: name.slice(0, NAME_CHARS_MAX), reason });
  }

  close(): void {
    for (const file of [this.#plan, this.#content]) file.close();
  }

  async finish(app: ImportApp): Promise<PlanSummary> {
    try {
      for (const file of [this.#plan, this.#content]) file.end();
    } finally {
      this.close();
    }
    await this.#scratch.keepOnly(this.#needed, this.#onProgress);
    // A run that continues after a power failure reads these files. The user's own files are never opened for writing.
    for (const path of this.#needed) {
      if (path.startsWith(dirname(this.#scratch.folder) + sep)) await this.#scratch.files.sync(path);
      this.#onProgress();
    }
    await syncFolder(this.#scratch.folder);
    const total = this.#steps;
    const counts = this.#counts;
    const tables = [...this.#tables];
    const otherBuckets = [...this.#buckets].filter((one) => one !== this.#target.bucket && !this.#tables.has(one));
    return { app, total, counts, tables, otherBuckets, leftOut: this.#leftOut, leftOutCounts: this.#leftOutCounts };
  }

  async #addTable(item: TableItem): Promise<void> {
    const bucket = this.#nameOf({ bucket: item.bucket, key: item.bucket })?.bucket;
    if (bucket === undefined) return this.leaveOut({ name: item.bucket, reason: 'name' });
    const isOnlyTitled = item.titles !== undefined && item.columns.length + (item.views?.length ?? 0) === 0;
    (isOnlyTitled ? this.#buckets : this.#tables).add(bucket);
    await this.#write({ ...item, bucket, at: this.#steps });
  }

  async #addValue(item: ValueItem): Promise<void> {
    const name = this.#nameOf(item);
    const id = `${name?.bucket}\0${name?.key}`;
    if (name === undefined || (this.#keys.has(id) && item.isSibling !== true))
      return this.leaveOut({ name: item.key, reason: 'name' });
    const file = fileOf(this.#scratch.files, item);
    if (file.size > FILE_BYTES_MAX) return this.leaveOut({ name: item.key, reason: 'size' });
    let kept: Pick<ValueStep, 'size' | 'content'>;
    try {
      kept = (await this.#refer(file)) ?? (await this.#copy(file));
    } catch (error) {
      if (!(error instanceof ApiError) || error instanceof ArchiveError || error.code !== 'BAD_REQUEST') throw error;
      this.#content.truncate(this.#contentBytes);
      return this.leaveOut({ name: item.key, reason: 'damaged' });
    }
    const isValidType = /^[\x20-\x7e]{1,255}$/.test(item.contentType) && !isFileType(item.contentType);
    const contentType = isValidType ? item.contentType : DEFAULT_CONTENT_TYPE;
    const isSibling = this.#keys.has(id);
    this.#keys.add(id);
    this.#buckets.add(name.bucket);
    if (!isSibling) this.#counts[categoryOf(contentType)] += 1;
    this.#counts.bytes += kept.size;
    await this.#write({
      kind: 'value',
      at: this.#steps,
      ...name,
      contentType,
      ...kept,
      ...(isSibling && { isSibling }),
      ...this.#pastOf(item, file, name),
      ...(item.ids && { ids: item.ids }),
      ...(item.exported && { exported: item.exported }),
      ...(item.rowIndex !== undefined && { rowIndex: item.rowIndex }),
    });
  }

  #pastOf(item: ValueItem, file: FileEntry, name: KeyName): Pick<ValueStep, 'modifiedMs' | 'formerKey' | 'formerHash'> {
    const { modifiedMs = file.modifiedMs, formerContent } = item;
    const former = this.#nameOf({ ...item, key: item.formerKey ?? item.key }) ?? name;
    return {
      ...(modifiedMs !== undefined && Number.isFinite(modifiedMs) && { modifiedMs }),
      ...(former.key !== name.key && { formerKey: former.key }),
      ...(formerContent !== undefined && { formerHash: hashOfBytes(Buffer.from(formerContent)) }),
    };
  }

  /** Returns `undefined` if the key or the bucket is invalid. */
  #nameOf({ bucket, key }: Pick<ValueItem, 'bucket' | 'key'>): KeyName | undefined {
    try {
      if (bucket === undefined) return { bucket: this.#target.bucket, key: toKey(this.#target.prefix + key) };
      return isInternalBucket(bucket) ? undefined : { bucket: toBucket(bucket), key: toKey(key) };
    } catch {
      return undefined;
    }
  }

  /** A large file on disk is not copied. */
  async #refer({ onDisk, size }: FileEntry): Promise<Pick<ValueStep, 'size' | 'content'> | undefined> {
    if (onDisk === undefined || size <= VALUE_BYTES_MAX) return undefined;
    const { files } = this.#scratch;
    if (files.key !== undefined && files.holds(onDisk)) {
      this.#needed.add(onDisk);
      // No file has this stamp, so the plan never reads the encrypted bytes as a file of the user.
      return { size, content: { path: onDisk, stamp: '' } };
    }
    // The user may have named a symbolic link, whose own stamp says nothing about the content.
    const path = await realpath(onDisk).catch(() => onDisk);
    // Opening fails for a locked file, which the preview must name.
    const state = await open(path)
      .then((file) => file.close())
      .then(() => readFileState(path))
      .catch(() => undefined);
    if (state?.size !== size) return undefined;
    this.#needed.add(onDisk);
    return { size, content: { path, stamp: state.stamp } };
  }

  async #copy(file: FileEntry): Promise<Pick<ValueStep, 'size' | 'content'>> {
    const offset = this.#contentBytes;
    let size = 0;
    for await (const chunk of file.chunks()) {
      await this.#put(this.#content, chunk);
      size += chunk.length;
      this.#onProgress();
    }
    this.#contentBytes += size;
    return { size, content: { offset } };
  }

  async #write(step: Step): Promise<void> {
    const line = Buffer.from(`${JSON.stringify(step)}\n`);
    await this.#put(this.#plan, line);
    this.#steps += 1;
  }

  async #put(file: FileWriter, bytes: Uint8Array): Promise<void> {
    await this.#scratch.reserve(bytes.length);
    file.write(bytes);
  }
}

function fileOf(files: DataFiles, { key, content }: ValueItem): FileEntry {
  if (typeof content === 'string' || content instanceof Uint8Array) {
    const bytes = typeof content === 'string' ? Buffer.from(content) : content;
    return { path: key, size: bytes.length, modifiedMs: undefined, chunks: () => streamed([bytes]) };
  }
  return 'spooled' in content ? diskEntry(files, key, content.spooled, content.size, undefined) : content;
}

function categoryOf(contentType: string): Exclude<keyof ImportCounts, 'bytes'> {
  const essence = essenceOf(contentType);
  if (essence === 'text/markdown' || essence === 'text/plain') return 'notes';
  if (isJsonType(essence)) return 'records';
  return essence.startsWith('image/') ? 'pictures' : 'files';
}
