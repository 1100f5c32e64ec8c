/**
 * A folder, or some of its records, on the way back to a time: looked through first, then written in
 * steps, and taken back together. What somebody changes meanwhile stays. A spreadsheet that has come in is taken
 * back in the same way.
 *
 *   choose ─▶ looking ─▶ review ─▶ running ─▶ done ─▶ undoing ─▶ undone
 *
 * An undo that is stopped, or breaks off, leads back to `done` with what is left of it.
 */
import { SvelteMap } from 'svelte/reactivity';
import type { Api, KeyRow, RestoredKey, RestorePart } from '../../../main/contract/index.ts';
import { changeWords } from './change-words.ts';
import { manyChanged, momentBefore, writtenSince, type KeyWrite, type ManyChanged } from './many-changed.ts';
import { momentWords } from '../../client/timestamps.ts';
import { readMoment } from './read-moment.ts';
import { isCode, messageOf } from '../../client/client.ts';
import { readHistory, readKey } from '../../client/reading.ts';

export type BackPhase = 'choose' | 'looking' | 'review' | 'running' | 'done' | 'undoing' | 'undone';

type BackApi = Pick<Api, 'restorePart' | 'undoRestore' | 'keys' | 'get' | 'history'>;

/** Each step says how far it is. */
const KEYS_A_STEP = 50;
/** Rows that are looked through for work to go back behind. */
const ROWS_MAX = 5_000;
const ROWS_A_PAGE = 1_000;
/** Records whose earlier versions are asked for, to know when some work began. */
const HISTORIES_MAX = 1_000;
const HISTORIES_AT_ONCE = 16;

export class GoingBack {
  readonly #api: BackApi;
  readonly bucket: string;
  /** `null`: the whole folder. */
  readonly keys: readonly string[] | null;
  /** Raised by each look: what is still asked for an earlier one says nothing of this one. */
  #looks = 0;
  #restored = $state.raw<readonly RestoredKey[]>([]);
  #isStopped = false;

  /** The spreadsheet that came in; `null`: the records went back to a time. */
  file: string | null = null;

  phase = $state<BackPhase>('choose');
  /** As it is typed. */
  time = $state('');
  /** The time that was looked at, wall ms. What was typed may mean another one a minute later. */
  at = $state(0);
  /** Why the time is none; said once somebody has tried. */
  fault = $state<string | null>(null);
  /** Work that one may want to go back behind. */
  many = $state.raw<readonly ManyChanged[]>([]);
  /** By key, what becomes of a record that was asked about. */
  readonly words = new SvelteMap<string, string>();
  /** What would change. */
  found = $state.raw<readonly RestoredKey[]>([]);
  /** Records of which nobody knows any more what they were. */
  unknown = $state.raw<readonly string[]>([]);
  /** Devices that were away, and may have later work that nobody else has. */
  away = $state.raw<readonly string[]>([]);
  unchanged = $state(0);
  /** Records that are looked through, written or taken back. */
  done = $state(0);
  /** Records that somebody changed after the look: they were not written. */
  passed = $state.raw<readonly string[]>([]);
  /** Records that a stopped or broken run did not come to the end of. */
  unfinished = $state(0);
  /** Records that are as before again. */
  undone = $state(0);
  /** Records that somebody has changed since: the undo left them. */
  left = $state.raw<readonly string[]>([]);
  trouble = $state<string | null>(null);

  constructor(api: BackApi, bucket: string, keys: readonly string[] | null) {
    [this.#api, this.bucket, this.keys] = [api, bucket, keys];
    this.time = momentWords(new Date(Date.now() - 3_600_000).toISOString(), Date.now());
  }

  /** Records that came in with a spreadsheet. */
  static imported(api: BackApi, bucket: string, file: string, restored: readonly RestoredKey[]): GoingBack {
    const back = new GoingBack(api, bucket, null);
    [back.file, back.at, back.#restored, back.phase] = [file, Date.now(), restored, 'done'];
    return back;
  }

  /** No `$derived`: it is asked for when the dialog that made this is gone. */
  get isRunning(): boolean {
    return this.phase === 'looking' || this.phase === 'running' || this.phase === 'undoing';
  }

  /** An aid: without it, a time is typed. */
  async suggest(): Promise<void> {
    const rows: KeyRow[] = [];
    let isWhole = false;
    for (let after: string | undefined, isMore = true; isMore && rows.length < ROWS_MAX; isMore = after !== undefined) {
      const page = await this.#api
        .keys({ bucket: this.bucket, deleted: true, limit: ROWS_A_PAGE, ...(after !== undefined && { after }) })
        .catch(() => undefined);
      rows.push(...(page?.keys ?? []));
      after = page?.next;
      isWhole = page !== undefined && after === undefined;
    }
    const wanted = this.keys === null ? undefined : new Set(this.keys);
    const some = wanted === undefined ? rows : rows.filter(({ key }) => wanted.has(key));
    this.many =
      (isWhole ? await this.#worksIn(some) : null) ??
      manyChanged(some).map((work) => ({ ...work, beforeMs: momentBefore(work, some) }));
  }

  /**
   * With the earlier versions of all that was written since the oldest work that is shown: what others or the same
   * person did later hides it. @returns `null` where they are too many, or not all known.
   */
  async #worksIn(rows: readonly KeyRow[]): Promise<readonly ManyChanged[] | null> {
    const writes: KeyWrite[] = [...rows];
    const asked = new Set<string>();
    while (!this.#isStopped) {
      const works = manyChanged(writes);
      const more =
        works.length === 0
          ? []
          : writtenSince(rows, Math.min(...works.map(({ firstMs }) => firstMs))).filter(({ key }) => !asked.has(key));
      if (more.length === 0) return works.map((work) => ({ ...work, beforeMs: work.firstMs - 1 }));
      if (asked.size + more.length > HISTORIES_MAX) return null;
      for (const { key } of more) asked.add(key);
      const earlier = await this.#earlier(more);
      if (earlier === null) return null;
      writes.push(...earlier);
    }
    return null;
  }

  async #earlier(rows: readonly KeyRow[]): Promise<readonly KeyWrite[] | null> {
    const found: KeyWrite[] = [];
    for (let from = 0; from < rows.length && !this.#isStopped; from += HISTORIES_AT_ONCE) {
      const some = rows.slice(from, from + HISTORIES_AT_ONCE);
      const histories = await Promise.all(
        some.map(async ({ key }) => ({ key, ...(await readHistory(this.#api, { bucket: this.bucket, key })) })),
      ).catch(() => null);
      if (histories === null) return null;
      found.push(
        ...histories.flatMap(({ key, versions }) =>
          versions.map(({ writtenBy, writtenAt }) => ({ key, writtenBy, writtenAt })),
        ),
      );
    }
    return found;
  }

  /** Looks up what becomes of some of the records that were found, one after the other. */
  async describe(found: readonly RestoredKey[]): Promise<void> {
    const looks = this.#looks;
    for (const { key, becomes, then } of found) {
      if (becomes !== 'earlier' || then === undefined || this.words.has(key)) continue;
      const name = { bucket: this.bucket, key };
      const [history, now] = await Promise.all([readHistory(this.#api, name), readKey(this.#api, name)]).catch(
        () => [],
      );
      if (looks !== this.#looks) return;
      const version = history?.versions.find(({ dot }) => dot === then);
      if (version !== undefined) this.words.set(key, changeWords(version, now?.siblings[0] ?? null));
    }
  }

  /** Writes nothing. @param at Wall ms; without it, what was typed. */
  async look(at: number | string = readMoment(this.time, Date.now())): Promise<void> {
    this.fault = typeof at === 'string' ? at : null;
    if (typeof at === 'string') return;
    this.at = at;
    this.#looks += 1;
    [this.found, this.unknown, this.away, this.unchanged] = [[], [], [], 0];
    this.words.clear();
    await this.#go('looking', 'review', async () => {
      if (this.keys !== null)
        await this.#inSteps(this.keys, async (only) => this.#find(await this.#part({ dryRun: true, only })));
      for (
        let after: string | undefined, isMore = this.keys === null;
        isMore && !this.#isStopped;
        isMore = after !== undefined
      ) {
        const part = await this.#part({ dryRun: true, ...(after !== undefined && { after }) });
        this.#find(part);
        this.done += part.changed.length + part.unchanged + part.unknown.length;
        after = part.next;
      }
      if (this.#isStopped) this.phase = 'choose';
    });
  }

  async run(): Promise<void> {
    [this.#restored, this.passed, this.left, this.undone] = [[], [], [], 0];
    await this.#go('running', 'done', () =>
      this.#inSteps(this.found, async (looked) => {
        const wanted = await this.#untouched(looked);
        if (wanted.length === 0) return;
        const { changed, trouble } = await this.#write(wanted);
        this.#restored = [...this.#restored, ...changed];
        if (trouble === undefined) return;
        this.done += looked.length - wanted.length + changed.length;
        throw new Error(trouble);
      }),
    );
    this.unfinished = this.found.length - this.done;
  }

  /** @returns what went back, and why the others did not. */
  async #write(
    wanted: readonly RestoredKey[],
  ): Promise<{ readonly changed: readonly RestoredKey[]; readonly trouble?: string | undefined }> {
    try {
      const { changed, fault } = await this.#part({ dryRun: false, only: wanted.map(({ key }) => key) });
      return { changed, trouble: fault?.message };
    } catch (error) {
      // Who has the question goes on with it, also if the answer is lost. The undo finds out which records went back.
      if (isCode(error, 'ENGINE_UNREACHABLE') || isCode(error, 'ENGINE_SILENT'))
        return { changed: wanted, trouble: messageOf(error) };
      throw error;
    }
  }

  /** Only what was shown is replaced: people may talk about the preview for long. @returns it as it is now. */
  async #untouched(looked: readonly RestoredKey[]): Promise<readonly RestoredKey[]> {
    const { changed, unknown } = await this.#part({ dryRun: true, only: looked.map(({ key }) => key) });
    const shown = new Map(looked.map(({ key, was }) => [key, was]));
    const untouched = changed.filter(({ key, was }) => shown.get(key) === was);
    const stay = new Set([...untouched.map(({ key }) => key), ...unknown]);
    this.unknown = [...this.unknown, ...unknown];
    this.passed = [...this.passed, ...looked.filter(({ key }) => !stay.has(key)).map(({ key }) => key)];
    return untouched;
  }

  async undo(): Promise<void> {
    await this.#go('undoing', 'undone', () =>
      this.#inSteps(this.#restored, async (restored) => {
        const { left } = await this.#api.undoRestore({ bucket: this.bucket, restored });
        this.left = [...this.left, ...left];
        this.undone += restored.length - left.length;
      }),
    );
    this.#restored = this.#restored.slice(this.done);
    if (this.#restored.length > 0) this.phase = 'done';
  }

  /** What is written stays, and can be taken back. */
  stop(): void {
    this.#isStopped = true;
  }

  /** Records that are as they were then, and can be taken back. */
  get written(): number {
    return this.#restored.length;
  }

  async #go(during: BackPhase, after: BackPhase, act: () => Promise<void>): Promise<void> {
    [this.phase, this.done, this.trouble, this.#isStopped] = [during, 0, null, false];
    try {
      await act();
    } catch (error) {
      this.trouble = messageOf(error);
      // Half a preview says nothing of the rest.
      if (during === 'looking') this.phase = 'choose';
    }
    if (this.phase === during) this.phase = after;
  }

  async #inSteps<T>(all: readonly T[], act: (some: readonly T[]) => Promise<void>): Promise<void> {
    for (let from = 0; from < all.length && !this.#isStopped; from += KEYS_A_STEP) {
      await act(all.slice(from, from + KEYS_A_STEP));
      this.done = Math.min(all.length, from + KEYS_A_STEP);
    }
  }

  #part(choice: {
    readonly dryRun: boolean;
    readonly after?: string;
    readonly only?: readonly string[];
  }): Promise<RestorePart> {
    return this.#api.restorePart({ bucket: this.bucket, at: new Date(this.at).toISOString(), ...choice });
  }

  #find({ changed, unchanged, unknown, away = [] }: RestorePart): void {
    this.away = [...new Set([...this.away, ...away])];
    this.found = [...this.found, ...changed];
    this.unknown = [...this.unknown, ...unknown];
    this.unchanged += unchanged;
  }
}
