/**
 * Provides the text of documents to the search index and the merge view. A device that has a small document's value
 * parses it. The text of a large file is extracted once and stored beside its parts, because most devices lack those.
 */
import type { StoredValue } from '../../../p2p/index.ts';
import type { KeyName, WorkbookComparison, WorkbookLimit } from '../../contract/index.ts';
import { isReader } from '../../base/engine/access.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { workerRankOf } from '../../base/engine/turns.ts';
import type { Log, Scope } from '../../base/runtime/scope.ts';
import type { Files } from '../../data/files/files.ts';
import { Semaphore } from '../../data/files/semaphore.ts';
import { readStoredText, storeText } from '../../data/files/stored-texts.ts';
import { decodeManifest, fileFactsOf, type Manifest } from '../../base/formats/manifest.ts';
import type { TextSource } from '../../data/search/text-queue.ts';
import { SheetPreviews } from '../sheets/preview/previews.ts';
import type { DocumentBlocks } from './document-blocks.ts';
import { type Job, openExtractor } from './extractor.ts';
import { documentKindOf, TEXT_BYTES_MAX, type DocumentKind } from './kinds.ts';
import { withWholeWords } from './whole-words.ts';

export interface FileTextsInit {
  readonly engine: Pick<Engine, 'ownersOf' | 'standing'>;
  readonly files: Pick<Files, 'parts' | 'read'>;
  readonly self: string;
}

type Version = Pick<StoredValue, 'value' | 'contentType'>;

/** A document is parsed in memory. */
const FILE_BYTES_MAX = 256 * 1024 * 1024;
/** The time that each device leaves to the one before it. */
const TURN_MS = 5 * 60_000;

export class FileTexts implements TextSource {
  readonly previews: SheetPreviews;
  readonly #init: FileTextsInit;
  readonly #extractor = openExtractor();
  readonly #parsing = new Semaphore(1);
  /** Measures workbooks, which must not wait while the index parses the same large files. */
  readonly #measurer = openExtractor();
  /** Keeps only one requested file in memory at a time. */
  readonly #requests = new Semaphore(1);
  readonly #log: Log;
  readonly #stopped: AbortSignal;

  constructor(scope: Scope, init: FileTextsInit) {
    this.#init = init;
    this.previews = new SheetPreviews(scope, (version) => this.#bytesOf(version, 'workbook'));
    this.#log = scope.log;
    this.#stopped = scope.signal;
    scope.onStop(() => this.#extractor.close());
    scope.onStop(() => this.#measurer.close());
  }

  isDocument(key: string, value: StoredValue): boolean {
    return documentKind(key, value) !== undefined;
  }

  async obtainText(
    name: KeyName,
    value: StoredValue,
    waitedMs: number,
    signal: AbortSignal,
  ): Promise<string | undefined> {
    const kind = documentKind(name.key, value);
    if (kind === undefined) return '';
    const text = await this.#obtain(name, kind, value, waitedMs, signal);
    // Stored texts stay as they were extracted, because the merge view shows them and every release writes them.
    return kind === 'pdf' && text !== undefined ? withWholeWords(text) : text;
  }

  async #obtain(
    name: KeyName,
    kind: DocumentKind,
    value: StoredValue,
    waitedMs: number,
    signal: AbortSignal,
  ): Promise<string | undefined> {
    const manifest = decodeManifest(value.value, value.contentType);
    if (manifest === undefined)
      return (await this.#extract(name, { kind, bytes: Uint8Array.from(value.value) }, signal)) ?? '';
    const { parts } = this.#init.files;
    const stored = await readStoredText(parts, manifest);
    // The writer has the parts, so it goes first. The key's other owners follow, in case it goes offline.
    if (stored !== undefined || waitedMs < workerRankOf(this.#init, name, value.writtenBy) * TURN_MS) return stored;
    const text = await this.#extract(
      name,
      { kind, bytes: await this.#readDocumentBytes(manifest, kind, signal) },
      signal,
    );
    // Another device may have the time or the memory that this one lacked.
    if (text !== undefined && !isReader(this.#init.engine)) await storeText(parts, manifest, text);
    return text ?? '';
  }

  /**
   * Reads a version's text without waiting for another device's turn, and stores nothing.
   * @returns `undefined` if the value is no document. @throws ApiError if the file's parts are unavailable.
   */
  async read(name: KeyName, version: Version): Promise<string | undefined> {
    const manifest = decodeManifest(version.value, version.contentType);
    const kind =
      manifest === undefined ? documentKindOf(name.key, version.contentType) : documentKind(name.key, version);
    if (kind === undefined) return undefined;
    const stored = manifest && (await readStoredText(this.#init.files.parts, manifest));
    if (stored !== undefined) return stored;
    return this.#requests.take(async () => {
      const bytes = await this.#bytesOf(version, kind);
      return (await this.#extract(name, { kind, bytes }, this.#stopped)) ?? '';
    });
  }

  /** @returns `undefined` unless the version is a readable text document. @throws ApiError as `read` does. */
  async readBlocks(name: KeyName, version: Version): Promise<DocumentBlocks | undefined> {
    const signal = this.#stopped;
    const kind = documentKind(name.key, version);
    if (kind !== 'office' && kind !== 'open-document') return undefined;
    return this.#requests.take(async () => {
      const bytes = await this.#bytesOf(version, kind);
      try {
        return await this.#parsing.take(() =>
          this.#extractor.call('readBlocks', [bytes], { signal, transfer: [bytes.buffer] }),
        );
      } catch (error) {
        if (!signal.aborted)
          this.#log('warn', 'The parts of a document could not be read.', { bucket: name.bucket, err: error });
        return undefined;
      }
    });
  }

  /**
   * Compares workbooks with the first of them. The comparison is `null` if one is damaged, protected or too large.
   * @throws ApiError if a file's parts are unavailable.
   */
  async compare(
    { bucket }: KeyName,
    versions: readonly Version[],
    into: number | undefined,
  ): Promise<{ readonly comparison: WorkbookComparison | null; readonly exceeded?: WorkbookLimit }> {
    const signal = this.#stopped;
    const size = versions.reduce((sum, one) => sum + (fileFactsOf(one.contentType)?.size ?? one.value.length), 0);
    if (size > FILE_BYTES_MAX) return { comparison: null };
    return this.#requests.take(async () => {
      const files: Uint8Array<ArrayBuffer>[] = [];
      for (const version of versions) files.push(await this.#bytesOf(version, 'workbook'));
      const options = { signal, transfer: files.map(({ buffer }) => buffer) };
      try {
        for (const file of files) {
          const exceeded = await this.#measurer.call('exceededLimit', [file], { signal });
          if (exceeded !== undefined) return { comparison: null, exceeded };
        }
        return {
          comparison: await this.#parsing.take(() => this.#extractor.call('compareFiles', [files, into], options)),
        };
      } catch (error) {
        if (!signal.aborted) this.#log('warn', 'Workbooks could not be compared.', { bucket, err: error });
        return { comparison: null };
      }
    });
  }

  async #bytesOf({ value, contentType }: Version, kind: DocumentKind): Promise<Uint8Array<ArrayBuffer>> {
    const manifest = decodeManifest(value, contentType);
    return manifest ? this.#readDocumentBytes(manifest, kind, this.#stopped) : Uint8Array.from(value);
  }

  async #readDocumentBytes(
    manifest: Manifest,
    kind: DocumentKind,
    signal: AbortSignal,
  ): Promise<Uint8Array<ArrayBuffer>> {
    const bytes = new Uint8Array(kind === 'text' ? Math.min(manifest.size, TEXT_BYTES_MAX) : manifest.size);
    let at = 0;
    for await (const chunk of this.#init.files.read(manifest, 0, bytes.length)) {
      signal.throwIfAborted();
      bytes.set(chunk, at);
      at += chunk.length;
    }
    return bytes;
  }

  async #extract({ bucket }: KeyName, job: Job, signal: AbortSignal): Promise<string | undefined> {
    try {
      return await this.#parsing.take(() =>
        this.#extractor.call('extractText', [job], { signal, transfer: [job.bytes.buffer] }),
      );
    } catch (error) {
      if (!signal.aborted) this.#log('warn', 'The text of a file could not be read.', { bucket, err: error });
      return undefined;
    }
  }
}

function documentKind(key: string, { contentType }: Pick<StoredValue, 'contentType'>): DocumentKind | undefined {
  const facts = fileFactsOf(contentType);
  const kind = documentKindOf(key, facts?.contentType ?? contentType);
  // The index reads a small text file by itself.
  if (kind === 'text') return facts && kind;
  return (facts?.size ?? 0) > FILE_BYTES_MAX ? undefined : kind;
}
