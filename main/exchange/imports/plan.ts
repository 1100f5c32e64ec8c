/**
 * The plan of an import: everything that its reader yielded, on disk. The preview and the run read the same plan.
 *
 *     plan.jsonl   one `Step` a line
 *     content      the bytes of the steps, except those of large files that are on disk already
 */
import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { ApiError } from '../../contract/api-error.ts';
import type { FileImport, KeyName } from '../../contract/index.ts';
import { stateOf } from '../../base/disk/local-file.ts';
import { GROUP_KEYS } from '../../base/engine/groups.ts';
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
const CHUNK_BYTES = 1024 * 1024;

export async function* linesOf(path: string): AsyncGenerator<string, void> {
  const input = createReadStream(path);
  try {
    yield* createInterface({ input });
  } finally {
    input.destroy();
  }
}

export class Plan {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /**
   * Yields the steps from position `from` on, at most `GROUP_KEYS` at a time. A table is alone in its page. No page has
   * a key twice, so siblings are compared and written one after another.
   */
  async *pages(from: number): AsyncGenerator<TableStep | readonly ValueStep[], void> {
    let page: ValueStep[] = [];
    for await (const line of linesOf(join(this.#folder, PLAN_FILE))) {
      const step = JSON.parse(line) as Step;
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
  async bytesOf(steps: readonly ValueStep[]): Promise<ReadonlyMap<ValueStep, Buffer>> {
    const placed = steps.flatMap((step) => ('offset' in step.content ? { step, offset: step.content.offset } : []));
    const start = placed[0]?.offset ?? 0;
    const buffer = Buffer.allocUnsafe(placed.reduce((sum, { step }) => sum + step.size, 0));
    const file = await open(join(this.#folder, CONTENT_FILE));
    const { bytesRead } = await file.read(buffer, 0, buffer.length, start).finally(() => file.close());
    if (bytesRead < buffer.length) throw new Error('The content of an import is truncated.');
    // Each value is copied, so that the store's cache does not retain the whole buffer.
    return new Map(
      placed.map(({ step, offset }) => [
        step,
        Buffer.from(buffer.subarray(offset - start, offset - start + step.size)),
      ]),
    );
  }

  /** Streams the content of a large step. @throws ApiError `CHANGED_MEANWHILE` if its file has changed. */
  async *chunksOf({ key, size, content }: ValueStep, signal: AbortSignal): AsyncGenerator<Buffer, void> {
    const check = async (): Promise<void> => {
      if ('path' in content && (await stateOf(content.path))?.stamp !== content.stamp)
        throw new ApiError('CHANGED_MEANWHILE', t.phrase('changedOnDisk', { name: key }));
    };
    const [path, start] = 'path' in content ? [content.path, 0] : [join(this.#folder, CONTENT_FILE), content.offset];
    await check();
    yield* createReadStream(path, { start, end: start + size - 1, highWaterMark: CHUNK_BYTES, signal });
    await check();
  }
}
