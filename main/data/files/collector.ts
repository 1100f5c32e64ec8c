/**
 * Garbage-collects the parts that no key refers to, in any sibling or retained version.
 *
 * A sweep records unused parts in a replicated note, so any member can continue another's work. An offline device may
 * have renamed or restored the file, so the note lists the members not seen since, and each sweep removes those that
 * are online. They need not be online together, because content that is added again gets new keys. Parts are deleted
 * like any key, so offline devices learn of the deletion.
 *
 * Each hour, each file is assigned to one member. If that member's release has no files, a later one does the work.
 */
import { createHash } from 'node:crypto';
import { type ListOutcome, PARTS_BUCKET } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import { everyKey } from '../../base/engine/every-key.ts';
import { expectWithRetry } from '../../base/engine/backoff.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { fileFactsOf, isFileType, manifestsIn } from '../../base/formats/manifest.ts';
import { repeat } from '../../base/runtime/work-queue.ts';
import { ChunkedSweeper } from './chunked/chunked-sweeper.ts';
import { EqualSweeper } from './equal/equal-sweeper.ts';
import type { SweeperInit } from './key-versions.ts';
import { HOUR_MS } from '../../shared/time-of-day.ts';
import type { Sweeper } from './layout.ts';
import { removeTexts, TextSweeper } from './stored-texts.ts';

interface File {
  readonly sweeper: Sweeper;
  readonly id: string;
}

const FIRST_MS = 600_000;
/** A pause between files, to favour interactive requests. */
const REST_MS = 50;

export class Collector {
  readonly #init: SweeperInit;
  readonly #sweepers: readonly Sweeper[];
  readonly #scope: Scope;

  constructor(scope: Scope, init: SweeperInit) {
    this.#scope = scope;
    this.#init = init;
    this.#sweepers = [new EqualSweeper(init), new ChunkedSweeper(init), new TextSweeper(init.parts)];
    const failure = 'Files could not be looked through; it is tried again.';
    repeat(scope, { firstMs: FIRST_MS, restMs: HOUR_MS, failure }, () => this.sweep());
  }

  /** Checks each file that is assigned to this member. */
  async sweep(): Promise<void> {
    const { engine, self } = this.#init;
    if (engine.members().some(({ record, access }) => record.member === self && access === 'reader')) return;
    await this.#collect(this.#assigned(), false);
  }

  /**
   * Deletes the unused parts of these files without the usual hour, which allows for writes that are still being
   * delivered. Call it only after every device has confirmed that it has no such writes.
   * @returns false if parts remain, because a device is offline or a file is being written.
   */
  free(ids: readonly string[]): Promise<boolean> {
    return this.#collect(
      [...new Set(ids)].flatMap((id) => this.#sweepers.map((sweeper) => ({ sweeper, id }))),
      true,
    );
  }

  async *#assigned(): AsyncGenerator<File, void> {
    for (const sweeper of this.#sweepers) {
      for await (const id of sweeper.files()) {
        if (!this.#isMine(id)) continue;
        yield { sweeper, id };
        await this.#scope.clock.sleep(REST_MS, this.#scope.signal);
      }
    }
  }

  /** @returns true if no unused part is left waiting. */
  async #collect(files: AsyncIterable<File> | Iterable<File>, isUrgent: boolean): Promise<boolean> {
    const due: File[] = [];
    const failures: unknown[] = [];
    let isDone = true;
    // One failing file must not block the rest.
    const fail = (error: unknown): undefined => void failures.push(error);
    for await (const file of files) {
      if (this.#scope.signal.aborted) return false;
      const verdict = await file.sweeper.check(file.id, isUrgent).catch(fail);
      if (verdict === 'due') due.push(file);
      isDone &&= verdict !== 'waiting';
    }
    const { found, isWhole } = await this.#underAnyKey(new Set(due.map(({ id }) => id)));
    for (const { sweeper, id } of due) {
      if (this.#scope.signal.aborted) return false;
      // A text must not outlive its version's parts. The texts of other versions are extracted again on demand.
      await removeTexts(this.#init.parts, id).catch(fail);
      await sweeper.collect(id, { users: found.get(id) ?? [], isWhole }, isUrgent).catch(fail);
      if (isUrgent) isDone &&= (await sweeper.check(id, true).catch(fail)) === 'used';
    }
    if (failures.length > 0)
      this.#scope.log('warn', 'Some files could not be looked at; it is tried again.', {
        files: failures.length,
        err: failures[0],
      });
    return isDone && failures.length === 0;
  }

  /**
   * Scans all keys for these files, because a release that does not know a file's format may have copied or renamed it
   * without a note.
   * @returns the keys of each file found, and whether every key could be read.
   */
  async #underAnyKey(
    ids: ReadonlySet<string>,
  ): Promise<{ readonly found: ReadonlyMap<string, readonly KeyName[]>; readonly isWhole: boolean }> {
    const { engine } = this.#init;
    const found = new Map<string, KeyName[]>();
    let isWhole = true;
    if (ids.size === 0) return { found, isWhole };
    const onAway = ({ partial, isMaybeStale }: Pick<ListOutcome, 'partial' | 'isMaybeStale'>): void => {
      isWhole &&= partial.length === 0 && isMaybeStale !== true;
    };
    const only = ({ contentType, siblings }: { readonly contentType: string; readonly siblings: number }): boolean => {
      const id = fileFactsOf(contentType)?.id;
      return siblings > 1 || (id === undefined ? isFileType(contentType) : ids.has(id));
    };
    const listed = await expectWithRetry(engine, { kind: 'buckets' }, 'buckets');
    onAway(listed);
    for (const bucket of listed.buckets.filter((name) => name !== PARTS_BUCKET)) {
      const read = async (key: string): Promise<readonly string[]> => {
        const get = { kind: 'get', bucket, key, policy: 'strict' } as const;
        const outcome = await unlessUnreachable(expectWithRetry(engine, get, 'read'));
        isWhole &&= outcome !== undefined;
        return manifestsIn(outcome?.siblings ?? []).map(({ id }) => id);
      };
      const walk = { bucket, withDeleted: false, acceptsStale: true, requiresAllOwners: false, onAway, only, read };
      for await (const { key, found: files } of everyKey(engine, walk)) {
        for (const id of files) if (ids.has(id)) found.getOrInsert(id, []).push({ bucket, key });
      }
    }
    return { found, isWhole };
  }

  #isMine(id: string): boolean {
    const { engine, self } = this.#init;
    const turn = Math.floor(this.#scope.clock.wallMs() / HOUR_MS);
    const alive = engine
      .members()
      .filter(({ record, liveness, access }) => record.status === 'up' && liveness === 'alive' && access !== 'reader');
    const ranked = alive.map(({ record: { member } }) => ({
      member,
      rank: createHash('sha256').update(`${id} ${turn} ${member}`).digest('hex'),
    }));
    return ranked.toSorted((a, b) => (a.rank < b.rank ? -1 : 1))[0]?.member === self;
  }
}
