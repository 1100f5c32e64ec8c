/**
 * Frees the parts of files that no key has any more: neither now, nor in its history, nor in a sibling.
 *
 *     coming ──put──► kept ──no version has it──► unused ──each device was there since, an hour later, still so──► parts deleted
 *        └──a month without a put───────────────────┘
 *
 * That a file is unused is noted in the team, so that whoever restores an old version meanwhile takes the note
 * back, and another member can go on where this one stops. A device that was away may have renamed or restored the
 * file meanwhile: so the note lists who was not heard since, and each look takes those off who are there. They need
 * not be there together: whoever adds the same file again after that gets a new id for it (`files.ts`). Parts are
 * deleted like any key: a device that was away hears of it.
 *
 * Members take turns by the hour, a file at one of them at a time: a member of a release without files has its
 * turn too, and the next one does its work.
 */
import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { PARTS_BUCKET } from '../../p2p/index.ts';
import { expect } from '../engine/answers.ts';
import type { KeyName } from '../contract/index.ts';
import { everyKey } from '../engine/every-key.ts';
import { executePatiently } from '../engine/backoff.ts';
import type { Engine, Log } from '../engine/engine.ts';
import { decodeManifest, isFileType } from '../formats/manifest.ts';
import type { Owner, Parts } from './parts.ts';

export interface CollectorInit {
  readonly engine: Engine;
  readonly parts: Parts;
  readonly self: string;
  readonly log: Log;
  readonly wallMs: () => number;
  /** The date by which notes get old: a clock may be a month ahead for a while. */
  readonly earliestMs: () => number;
}

const HOUR_MS = 3_600_000;
/** For so long a broken upload can go on. */
const COMING_MS = 30 * 24 * HOUR_MS;
const FIRST_MS = 600_000;
/** With more devices away, nothing is freed: a note has to hold their ids. */
const UNHEARD_MAX = 1_000;
/** These write no more. Whoever is on its way in or out may have taken a file into use while it was off. */
const GONE: ReadonlySet<string> = new Set(['left', 'removed']);
/** Between two files: people come first. */
const REST_MS = 50;

export class Collector {
  readonly #init: CollectorInit;
  readonly #stopped = new AbortController();

  constructor(init: CollectorInit) {
    this.#init = init;
    void this.#goOn();
  }

  /** The member whose turn is next does the rest. */
  stop(): void {
    this.#stopped.abort();
  }

  /** Looks at each file whose turn it is here. */
  async sweep(): Promise<void> {
    const { parts } = this.#init;
    const unused: string[] = [];
    const failures: unknown[] = [];
    // A file that cannot be looked at now must not hold up those behind it.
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
        // Somebody may have put it under a key again while all others were looked through.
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

  /** Noted an hour ago, and still so, and no device was away all the time since. */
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
      // A note of a clock that was years ahead would stand for years.
      const isNoted = owner.state === 'unused' && (owner.unheard?.length ?? 0) === unheard.length && ageMs > -COMING_MS;
      if (!isNoted) await parts.claim(id, owner, 'unused', unheard);
      isUnused &&= isNoted && unheard.length === 0 && ageMs >= HOUR_MS;
    }
    return isUnused;
  }

  /** Below zero while the date has not reached that of the note. */
  #ageMs({ writtenAt }: Owner): number {
    return this.#init.earliestMs() - writtenAt;
  }

  /** @param absent Gets those who did not tell of their versions. */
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
      await executePatiently(engine, { kind: 'get', bucket, key, r: 'quorum', acceptsMiss: true }),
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
    const outcome = await executePatiently(this.#init.engine, { kind: 'history', ...name, withOlder: true });
    // Those who are there know nothing of the key any more, not even its deletion.
    const isForgotten = outcome.kind === 'unreachable' && (outcome.silent?.length ?? 0) > 0;
    const {
      versions,
      silent = [],
      isWhole,
    } = isForgotten ? { ...outcome, versions: [], isWhole: true } : expect(outcome, 'history');
    for (const member of silent) absent.add(member);
    return versions.some(has) || !isWhole;
  }

  /** A member of a release without files may have copied or renamed one without a word here. @returns where each of them is, if anywhere. */
  async #underAnyKey(ids: ReadonlySet<string>): Promise<ReadonlyMap<string, KeyName>> {
    const { engine } = this.#init;
    const found = new Map<string, KeyName>();
    const { buckets } = expect(await executePatiently(engine, { kind: 'buckets' }), 'buckets');
    for (const bucket of buckets.filter((name) => name !== PARTS_BUCKET)) {
      const read = async (key: string): Promise<readonly string[]> => {
        const { siblings } = expect(
          await executePatiently(engine, { kind: 'get', bucket, key, acceptsMiss: false }),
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
        mustHearAll: false,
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
