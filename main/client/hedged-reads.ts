/** Sends quorum reads to another member while the member in use is silent. All other calls stay with that member. */
import { systemClock, type Cancel } from '../base/runtime/clock.ts';
import { untilAborted } from './abort.ts';
import { normalizedKeyId } from './calls.ts';
import { PROMPT_MS, type Connection } from './connection.ts';
import { Joiner } from './joiner.ts';
import type { BucketSettings, OwnCopy, ReadOptions, WriteOptions, Written } from './types.ts';

/** An unanswered read checks its member at this interval. */
const CHECK_EVERY_MS = 500;
/** Beyond this many keys with a weak write, such a write counts for its whole bucket. */
const WEAK_KEYS_MAX = 10_000;

export interface Route {
  readonly connection: Connection;
  readonly joiner: Joiner;
}

interface Backup extends Route {
  readonly settings: Map<string, Promise<BucketSettings>>;
}

interface Acknowledgement extends Partial<Written> {
  readonly copies?: readonly { readonly role: string }[];
}

interface Read<R> {
  readonly bucket: string;
  readonly keys: readonly string[];
  readonly options: ReadOptions & OwnCopy;
  readonly signal: AbortSignal;
  readonly send: (route: Route) => Promise<R>;
  /** Whether another member's result can replace that of the member in use. */
  readonly accepts: (result: R) => boolean;
}

export class HedgedReads {
  readonly #primary: Route;
  /** The write quorums that this client has used, by bucket. */
  readonly #writeQuorums = new Map<string, Set<WriteOptions['w']>>();
  /** The keys with a write that only one owner may have, despite its `w`. */
  readonly #weakKeys = new Set<string>();
  #checking: Promise<Backup | undefined> | undefined;
  /** Exists while the member in use is silent. */
  #backup: Backup | undefined;

  constructor(primary: Route) {
    this.#primary = primary;
  }

  /**
   * `needed` is 1 despite `w` after a fallback, and in a team on one machine. A sloppy quorum counts as 1 too, because
   * the other owners may all lack the write.
   */
  recordWrite(bucket: string, key: string, { w }: WriteOptions, { needed, copies = [] }: Acknowledgement): void {
    if (!this.#primary.connection.hasSeveral) return;
    const isWeak = needed === 1 || copies.some(({ role }) => role === 'fallback');
    if (isWeak && this.#weakKeys.size < WEAK_KEYS_MAX) {
      this.#weakKeys.add(normalizedKeyId(bucket, key));
      return;
    }
    const quorum = isWeak ? 1 : w;
    if (quorum === undefined) return;
    const name = bucket.normalize('NFC');
    this.#writeQuorums.set(name, (this.#writeQuorums.get(name) ?? new Set()).add(quorum));
  }

  /** Makes one attempt. Only the member in use can fail it. */
  run<R>(read: Read<R>): Promise<R> {
    const primary = this.#primary;
    if (!primary.connection.hasSeveral || read.options.ownCopy === true) return read.send(primary);
    if (this.#backup !== undefined)
      return this.#tryBackup(this.#backup, read).then((result) => result ?? read.send(primary));
    return new Promise((resolve, reject) => {
      let isOpen = true;
      const hedge = async (): Promise<void> => {
        const backup = await (this.#checking ??= this.#check());
        if (!isOpen) return;
        if (backup === undefined) cancel = schedule();
        const result = backup && (await this.#tryBackup(backup, read));
        if (result !== undefined) resolve(result);
      };
      const schedule = (): Cancel => systemClock.after(CHECK_EVERY_MS, () => void hedge());
      let cancel = schedule();
      // The request stays open after a backup has answered, so that the connection still gives up a hung member.
      void read
        .send(primary)
        .then(resolve, reject)
        .finally(() => {
          isOpen = false;
          cancel();
        });
    });
  }

  /** Resolves with a backup if the member is silent. Closing the backup returns its reads to the member in use. */
  #check(): Promise<Backup | undefined> {
    return new Promise((resolve) => {
      const cancel = systemClock.after(PROMPT_MS, () => {
        const connection = this.#primary.connection.openBackup();
        this.#backup = { connection, joiner: new Joiner(connection), settings: new Map() };
        resolve(this.#backup);
      });
      const end = (): void => {
        cancel();
        this.#backup?.connection.close();
        this.#backup = undefined;
        this.#checking = undefined;
        resolve(undefined);
      };
      this.#primary.connection.waitForMember().then(end, end);
    });
  }

  /** Resolves with `undefined` if the backup fails, or could miss a write that only the silent member has. */
  async #tryBackup<R>(backup: Backup, read: Read<R>): Promise<R | undefined> {
    const { bucket, keys, options, signal, send, accepts } = read;
    try {
      const { n, r, w } = await untilAborted(fetchSettings(backup, bucket), signal);
      const quorums = [options.r ?? r, w, ...(this.#writeQuorums.get(bucket.normalize('NFC')) ?? [])];
      if (!quorums.every((quorum) => isMajority(quorum, n))) return undefined;
      if (keys.some((key) => this.#weakKeys.has(normalizedKeyId(bucket, key)))) return undefined;
      const result = await send(backup);
      return accepts(result) ? result : undefined;
    } catch {
      return undefined;
    }
  }
}

function fetchSettings({ connection, settings }: Backup, bucket: string): Promise<BucketSettings> {
  const fetched =
    settings.get(bucket) ??
    connection.retry({}, (signal) => connection.json<BucketSettings>({ path: ['buckets', bucket] }, signal));
  settings.set(bucket, fetched);
  return fetched;
}

function isMajority(quorum: WriteOptions['w'], n: BucketSettings['n']): boolean {
  return typeof quorum === 'number' ? n !== 'all' && 2 * quorum > n : quorum === 'quorum' || quorum === 'all';
}
