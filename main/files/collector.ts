/**
 * Garbage-collects the parts of files that no key refers to, in any sibling or retained version.
 *
 *     coming ──put──► kept ──no version has it──► unused ──all devices seen since, and an hour later──► parts deleted
 *        └──a month without a put───────────────────┘
 *
 * The `unused` state is a replicated note. Restoring an old version revokes it, and any member can continue another's
 * work. An offline device may have renamed or restored the file, so the note lists the members not seen since, and each
 * sweep removes those that are online. They need not be online together, because a later upload of the same file gets a
 * new id (`files.ts`). Parts are deleted like any key, so offline devices learn of the deletion.
 *
 * Each hour, each file is assigned to one member. If that member's release has no files, a later one does the work.
 */
import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { PARTS_BUCKET } from '../../p2p/index.ts';
import { expect } from '../engine/outcomes.ts';
import type { KeyName } from '../contract/index.ts';
import { everyKey } from '../engine/every-key.ts';
import { executeWithRetry } from '../engine/backoff.ts';
import type { Engine, Log } from '../engine/engine.ts';
import { decodeManifest, isFileType } from '../formats/manifest.ts';
import type { Owner, Parts } from './parts.ts';

export interface CollectorInit {
  readonly engine: Engine;
  readonly parts: Parts;
  readonly self: string;
  readonly log: Log;
  readonly wallMs: () => number;
  /** The time by which notes age. It is unaffected by a clock that temporarily runs a month ahead. */
  readonly earliestMs: () => number;
}

const HOUR_MS = 3_600_000;
/** How long an interrupted upload can be resumed. */
const COMING_MS = 30 * 24 * HOUR_MS;
const FIRST_MS = 600_000;
/** With more offline devices, nothing is collected, because a note must list them all. */
const UNHEARD_MAX = 1_000;
/** Members with these statuses no longer write. Joining and leaving members may have used a file while offline. */
const GONE: ReadonlySet<string> = new Set(['left', 'removed']);
/** A pause between files, to favour interactive requests. */
const REST_MS = 50;

export class Collector {
  readonly #init: CollectorInit;
  readonly #stopped = new AbortController();

  constructor(init: CollectorInit) {
    this.#init = init;
    void this.#goOn();
  }

  stop(): void {
    this.#stopped.abort();
  }

  /** Checks each file that is assigned to this member. */
  async sweep(): Promise<void> {
    const { parts } = this.#init;
    const unused: string[] = [];
    const failures: unknown[] = [];
    // One failing file must not block the rest.
    const attempt = (work: () => Promise<void>): Promise<void> =>
      work().catch((error: unknown) => void failures.push(error));
    for await (const id of parts.files()) {
      if (this.#stopped.signal.aborted) return;
      if (!this.#isMine(id)) continue;
      await attempt(async () => {
        if (await this.#isUnused(id)) unused.push(id);
      });
      await this.#rest(REST_MS);
    }
    const elsewhere = unused.length === 0 ? new Map<string, KeyName>() : await this.#underAnyKey(new Set(unused));
    for (const id of unused) {
      const name = elsewhere.get(id);
      await attempt(async () => {
        if (name !== undefined) await parts.claim(id, name, 'kept');
        // Check again: the file may have been reused during the scan of all keys.
        else if (await this.#isUnused(id)) await parts.drop(id);
      });
    }
    if (failures.length > 0)
      this.#init.log('warn', 'Some files could not be looked at; it is tried again.', {
        files: failures.length,
        err: failures[0],
      });
  }

  async #goOn(): Promise<void> {
    for (let waitMs = FIRST_MS; !this.#stopped.signal.aborted; waitMs = HOUR_MS) {
      await this.#rest(waitMs);
      if (this.#stopped.signal.aborted) return;
      await this.sweep().catch((error: unknown) =>
        this.#init.log('warn', 'Files could not be looked through; it is tried again.', { err: error }),
      );
    }
  }

  /**
   * True if the file has been marked unused for an hour, is still unreferenced, and every device has been seen since.
   */
  async #isUnused(id: string): Promise<boolean> {
    const { engine, parts } = this.#init;
    const owners = await parts.owners(id);
    const isThere = ({ record, liveness }: ReturnType<Engine['members']>[number]): boolean =>
      GONE.has(record.status) || liveness === 'alive' || record.member === this.#init.self;
    const absent = new Set(
      engine
        .members()
        .filter((member) => !isThere(member))
        .map(({ record }) => record.member),
    );
    for (const owner of owners) if (await this.#isKept(id, owner, absent)) return false;
    if (owners.length === 0 || absent.size > UNHEARD_MAX) return false;
    let isUnused = true;
    for (const owner of owners) {
      const unheard = owner.unheard?.filter((member) => absent.has(member)) ?? [...absent];
      const ageMs = this.#ageMs(owner);
      // Rewrite a note dated far in the future, which would otherwise not expire for years.
      const isNoted = owner.state === 'unused' && (owner.unheard?.length ?? 0) === unheard.length && ageMs > -COMING_MS;
      if (!isNoted) await parts.claim(id, owner, 'unused', unheard);
      isUnused &&= isNoted && unheard.length === 0 && ageMs >= HOUR_MS;
    }
    return isUnused;
  }

  /** Negative if the note is dated in the future. */
  #ageMs({ writtenAt }: Owner): number {
    return this.#init.earliestMs() - writtenAt;
  }

  /** @param absent Collects the members that did not report their history. */
  async #isKept(id: string, owner: Owner, absent: Set<string>): Promise<boolean> {
    const { engine, parts } = this.#init;
    const { bucket, key, state } = owner;
    if (state === 'coming' && this.#ageMs(owner) < COMING_MS) return true;
    const has = ({
      value,
      contentType,
    }: {
      readonly value: Uint8Array | undefined;
      readonly contentType: string;
    }): boolean => (value && decodeManifest(value, contentType)?.id) === id;
    const { siblings } = expect(
      await executeWithRetry(engine, { kind: 'get', bucket, key, r: 'quorum', acceptsMiss: true }),
      'read',
    );
    const isThere = siblings.some(has) || (await this.#isInHistory({ bucket, key }, has, absent));
    if (isThere && state === 'unused') await parts.claim(id, { bucket, key }, 'kept');
    return isThere;
  }

  async #isInHistory(
    name: KeyName,
    has: (version: { readonly value: Uint8Array | undefined; readonly contentType: string }) => boolean,
    absent: Set<string>,
  ): Promise<boolean> {
    const outcome = await executeWithRetry(this.#init.engine, { kind: 'history', ...name, withOlder: true });
    // The reachable owners have no trace of the key, not even a tombstone.
    const isForgotten = outcome.kind === 'unreachable' && (outcome.silent?.length ?? 0) > 0;
    const {
      versions,
      silent = [],
      isWhole,
    } = isForgotten ? { ...outcome, versions: [], isWhole: true } : expect(outcome, 'history');
    for (const member of silent) absent.add(member);
    return versions.some(has) || !isWhole;
  }

  /**
   * Scans all keys for these files, because a release without file support may have copied or renamed one without a
   * note. @returns a key for each file found.
   */
  async #underAnyKey(ids: ReadonlySet<string>): Promise<ReadonlyMap<string, KeyName>> {
    const { engine } = this.#init;
    const found = new Map<string, KeyName>();
    const { buckets } = expect(await executeWithRetry(engine, { kind: 'buckets' }), 'buckets');
    for (const bucket of buckets.filter((name) => name !== PARTS_BUCKET)) {
      const read = async (key: string): Promise<readonly string[]> => {
        const { siblings } = expect(
          await executeWithRetry(engine, { kind: 'get', bucket, key, acceptsMiss: false }),
          'read',
        );
        return siblings.flatMap(({ value, contentType }) => (value && decodeManifest(value, contentType)?.id) ?? []);
      };
      const only = ({ contentType, siblings }: { readonly contentType: string; readonly siblings: number }): boolean =>
        isFileType(contentType) || siblings > 1;
      for await (const { key, found: files } of everyKey(engine, {
        bucket,
        withDeleted: false,
        acceptsStale: false,
        requiresAllOwners: false,
        only,
        read,
      })) {
        for (const id of files) if (ids.has(id)) found.set(id, { bucket, key });
      }
    }
    return found;
  }

  #isMine(id: string): boolean {
    const { engine, self, wallMs } = this.#init;
    const turn = Math.floor(wallMs() / HOUR_MS);
    const alive = engine.members().filter(({ record, liveness }) => record.status === 'up' && liveness === 'alive');
    const ranked = alive.map(({ record: { member } }) => ({
      member,
      rank: createHash('sha256').update(`${id} ${turn} ${member}`).digest('hex'),
    }));
    return ranked.toSorted((a, b) => (a.rank < b.rank ? -1 : 1))[0]?.member === self;
  }

  async #rest(ms: number): Promise<void> {
    await sleep(ms, undefined, { signal: this.#stopped.signal, ref: false }).catch(() => undefined);
  }
}
