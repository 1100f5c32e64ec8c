/**
 * The plan of an import: everything that its reader yielded, on disk. The preview and the run read the same plan.
 *
 *     plan.jsonl   one `Step` a line
 *     content      the bytes of the steps, except those of large files that are on disk already
 */
import { join } from 'node:path';
import { ApiError } from '../../contract/api-error.ts';
import type { FileImport, KeyName } from '../../contract/index.ts';
import { readFileState } from '../../base/disk/local-file.ts';
import { GROUP_KEYS } from '../../base/engine/groups.ts';
import { type DataFiles, splitNonEmptyLines } from '../../base/runtime/data-files.ts';
import { t } from '../../shared/messages/imports.ts';
import { isSameKey, keyId } from '../../shared/same-key.ts';
import type { ExportedVersion, TableItem } from './reader.ts';

export type Step = ValueStep | TableStep;

export interface ValueStep extends KeyName {
  readonly kind: 'value';
  /** The step's position in the plan. */
  readonly at: number;
  readonly contentType: string;
  readonly size: number;
  /** See `ValueItem.isSibling`. */
  readonly isSibling?: true;
  readonly modifiedMs?: number;
  /** See `ValueItem.formerKey`. */
  readonly formerKey?: string;
  /** The hash of `ValueItem.formerContent`. */
  readonly formerHash?: string;
  readonly ids?: readonly string[];
  readonly exported?: ExportedVersion;
  /** See `ValueItem.rowIndex`. */
  readonly rowIndex?: number;
  readonly content: { readonly offset: number } | { readonly path: string; readonly stamp: string };
}

export interface TableStep extends TableItem {
  readonly at: number;
}

export type PlanSummary = Required<
  Pick<FileImport, 'app' | 'total' | 'counts' | 'tables' | 'otherBuckets' | 'leftOut' | 'leftOutCounts'>
> &
  Pick<FileImport, 'legacyNames'>;

export const PLAN_FILE = 'plan.jsonl';
export const CONTENT_FILE = 'content';

export class Plan {
  readonly #files: DataFiles;
  readonly #folder: string;

  constructor(files: DataFiles, folder: string) {
    this.#files = files;
    this.#folder = folder;
  }

  /**
   * Yields the steps from position `from` on, at most `GROUP_KEYS` at a time. A table is alone in its page. No page has
   * a key twice, so siblings are compared and written one after another.
   */
  async *pages(from: number): AsyncGenerator<TableStep | readonly ValueStep[], void> {
    let page: ValueStep[] = [];
    for await (const { bytes } of splitNonEmptyLines(this.#files.stream(join(this.#folder, PLAN_FILE)))) {
      const step = JSON.parse(bytes.toString()) as Step;
      if (step.at < from) continue;
      if (
        step.kind === 'table' ||
        page.length === GROUP_KEYS ||
        (step.isSibling && page.some((one) => isSameKey(one, step)))
      ) {
        if (page.length > 0) yield page;
        page = [];
      }
      if (step.kind === 'table') yield step;
      else page.push(step);
    }
    if (page.length > 0) yield page;
  }

  /** The `keyId` of every value. */
  async names(): Promise<ReadonlySet<string>> {
    const names = new Set<string>();
    for await (const page of this.pages(0)) for (const step of 'kind' in page ? [] : page) names.add(keyId(step));
    return names;
  }

  /** Reads the content of consecutive small steps in one request. */
  async readSmallSteps(steps: readonly ValueStep[]): Promise<ReadonlyMap<ValueStep, Buffer>> {
    const placed = steps.flatMap((step) => ('offset' in step.content ? { step, offset: step.content.offset } : []));
    const start = placed[0]?.offset ?? 0;
    const length = placed.reduce((sum, { step }) => sum + step.size, 0);
    const buffer = await this.#files.range(join(this.#folder, CONTENT_FILE), { start, length });
    // Each value is copied, so that the store's cache does not retain the whole buffer.
    return new Map(
      placed.map(({ step, offset }) => [
        step,
        Buffer.from(buffer.subarray(offset - start, offset - start + step.size)),
      ]),
    );
  }

  /** Streams the content of a large step. @throws ApiError `CHANGED_MEANWHILE` if its file has changed. */
  async *streamLargeStep({ key, size, content }: ValueStep, signal: AbortSignal): AsyncGenerator<Buffer, void> {
    const check = async (): Promise<void> => {
      // Nobody edits the job's own files, and encrypting them changes their stamps.
      if (
        'path' in content &&
        !this.#files.holds(content.path) &&
        (await readFileState(content.path))?.stamp !== content.stamp
      )
        throw new ApiError('CHANGED_MEANWHILE', t.phrase('changedOnDisk', { name: key }));
    };
    const [path, start] = 'path' in content ? [content.path, 0] : [join(this.#folder, CONTENT_FILE), content.offset];
    await check();
    try {
      for await (const chunk of this.#files.readerOf(path).stream(path, { start, length: size })) {
        signal.throwIfAborted();
        yield chunk;
      }
    } catch (error) {
      await check();
      throw error;
    }
    await check();
  }
}
