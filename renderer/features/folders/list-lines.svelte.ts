/**
 * What stands in the records of a list, a line each. Asked for once rows are in sight, all of a screen
 * in one question; a line is kept until its record is written again.
 */
import { SvelteMap } from 'svelte/reactivity';
import type { Api, KeyRow, Summary } from '../../../main/contract/index.ts';
import { visible } from '../../../main/shared/visible.ts';

/** Rows come in sight one by one. */
const GATHER_MS = 40;
/** One question may name so many. */
const AT_ONCE_MAX = 64;
const KEPT_MAX = 2_000;

type Row = Pick<KeyRow, 'key' | 'writtenAt'>;

export class ListLines {
  readonly #bucket: string;
  readonly #api: Pick<Api, 'summaries'>;
  readonly #lines = new SvelteMap<string, Summary>();
  readonly #wanted = new Map<string, Row>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(api: Pick<Api, 'summaries'>, bucket: string) {
    this.#api = api;
    this.#bucket = bucket;
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#wanted.clear();
  }

  /** `undefined`: not known (yet). */
  of(row: Row): string | undefined {
    return this.#lines.get(idOf(row))?.line;
  }

  /** False while it is not known. */
  isChecklist(row: Row): boolean {
    return this.#lines.get(idOf(row))?.isChecklist === true;
  }

  /** From when a row comes in sight until what it returns is called. */
  watch(row: Row): () => void {
    const id = idOf(row);
    if (this.#lines.has(id)) return () => undefined;
    this.#wanted.set(id, row);
    this.#timer ??= setTimeout(() => void this.#ask(), GATHER_MS);
    return () => void this.#wanted.delete(id);
  }

  async #ask(): Promise<void> {
    this.#timer = undefined;
    const asked = [...this.#wanted].slice(0, AT_ONCE_MAX);
    for (const [id] of asked) this.#wanted.delete(id);
    if (this.#wanted.size > 0) this.#timer = setTimeout(() => void this.#ask(), GATHER_MS);
    if (asked.length === 0) return;
    const keys = asked.map(([, { key }]) => key);
    const found = await this.#api.summaries({ bucket: this.#bucket, keys }).catch(() => ({ summaries: [] }));
    const lines = new Map(found.summaries.map((summary) => [summary.key, summary]));
    for (const [id, { key }] of asked) this.#keep(id, lines.get(key));
  }

  #keep(id: string, summary: Summary | undefined): void {
    if (summary === undefined) return;
    const tooMany = Math.max(0, this.#lines.size - KEPT_MAX + 1);
    for (const old of [...this.#lines.keys()].slice(0, tooMany)) this.#lines.delete(old);
    this.#lines.set(id, { ...summary, line: visible(summary.line) });
  }
}

/** A record that was written again has another line. */
function idOf({ key, writtenAt }: Row): string {
  return `${writtenAt} ${key}`;
}
