/**
 * Concurrent versions that do not touch each other are merged by a member, whether a window is open
 * or not, in buckets that are set to it.
 *
 *     conflict ──▶ the device where the key is open, at once
 *              └─▶ else its owners in turn: 2 s, 5 s, 8 s … after they saw it
 *
 * A merge replaces exactly the versions that it was made of; one that comes later is merged again.
 * Its write id follows from them and from what came out, so members that merge at once make one write.
 *
 * Time and the engine are ports: the simulator runs this on virtual time.
 */
import { createHash } from 'node:crypto';
import { mergedByItself, type Merged } from '../shared/merge/by-itself.ts';
import type { Version } from '../shared/merge/versions.ts';
import type {
  BucketSettings,
  Command,
  MemberId,
  MergeRound,
  Outcome,
  ReadOutcome,
  ReadSibling,
} from '../../p2p/index.ts';
import type { KeyName } from '../contract/index.ts';
import { MERGED } from '../../p2p/write-id.ts';

export interface MergePorts {
  readonly self: MemberId;
  /** `undefined`: the member ended before it answered. */
  readonly execute: (command: Command, done: (outcome: Outcome | undefined) => void) => void;
  readonly bucketSettings: (bucket: string) => BucketSettings;
  /** Those who keep the key and seem to be there, in the order of its preference list. */
  readonly ownersOf: (bucket: string, key: string) => readonly MemberId[];
  /** @returns Takes it back. */
  readonly after: (ms: number, run: () => void) => () => void;
  readonly nowMs: () => number;
  /** These versions broke the rules of merging: they wait for people, and others are merged on. */
  readonly failed: (error: unknown) => void;
}

type Done = (isOne: boolean) => void;
type Job = (next: () => void) => void;
type Get = Extract<Command, { readonly kind: 'get' }>;

/** Whoever has the key open has merged it by then. */
const FIRST_MS = 2_000;
/** Between one owner's turn and the next one's. */
const TURN_MS = 3_000;
/** In a large team the others need not look: what these leave is found later. */
const TURNS_MAX = 8;
/** Conflicts of before the start, or of before the setting, are looked for. */
const LOOK_AFTER_MS = 15_000;
const LOOK_AGAIN_MS = 10 * 60_000;
/** Two releases that do not agree on a result would go on for ever. */
const MERGES_A_MINUTE = 10;
const MINUTE_MS = 60_000;
/** Keys that wait for their turn; the next look finds the others. */
const WAITING_MAX = 10_000;
const PAGE = 1_000;

export class AutomaticMerges {
  readonly #ports: MergePorts;
  readonly #waiting = new Map<string, () => void>();
  /** When each key was merged here in the last minute. */
  readonly #merged = new Map<string, readonly number[]>();
  /** One merge at a time; what somebody waits for goes first. */
  readonly #asked: Job[] = [];
  readonly #queue: Job[] = [];
  #isMerging = false;
  #isChoosing = false;
  #stopLooking: () => void;
  #isStopped = false;

  constructor(ports: MergePorts) {
    this.#ports = ports;
    this.#stopLooking = ports.after(LOOK_AFTER_MS, () => this.#look());
  }

  stop(): void {
    this.#isStopped = true;
    this.#stopLooking();
    for (const cancel of this.#waiting.values()) cancel();
    this.#waiting.clear();
  }

  /** A key has several versions, as its notice says. */
  found({ bucket, key }: KeyName): void {
    if (!this.#isWanted(bucket)) return;
    const turn = this.#turnOf({ bucket, key });
    if (turn !== undefined) this.#after(FIRST_MS + turn * TURN_MS, { bucket, key });
  }

  /** Now, whoever's turn it is. @param done Are its versions one? */
  merge(name: KeyName, done: Done): void {
    this.#inTurn(this.#asked, name, done, (answer) => this.#merge(name, answer));
  }

  #inTurn(queue: Job[], { bucket }: KeyName, done: Done, merge: (answer: Done) => void): void {
    queue.push((next) => {
      const answer = (isOne: boolean): void => {
        done(isOne);
        next();
      };
      if (this.#isStopped || !this.#isWanted(bucket)) answer(false);
      else merge(answer);
    });
    this.#work();
  }

  /** A loop: thousands of keys that are answered at once must not call each other. */
  #work(): void {
    if (this.#isChoosing) return;
    this.#isChoosing = true;
    while (!this.#isMerging) {
      const job = this.#asked.shift() ?? this.#queue.shift();
      if (job === undefined) break;
      this.#isMerging = true;
      job(() => {
        this.#isMerging = false;
        this.#work();
      });
    }
    this.#isChoosing = false;
  }

  #isWanted(bucket: string): boolean {
    const { merging, resolution } = this.#ports.bucketSettings(bucket);
    return merging === 'auto' && resolution === 'siblings';
  }

  #after(ms: number, name: KeyName): void {
    const id = idOf(name);
    if (this.#isStopped || this.#waiting.has(id) || this.#waiting.size >= WAITING_MAX) return;
    this.#waiting.set(
      id,
      this.#ports.after(ms, () => {
        this.#waiting.delete(id);
        this.#inTurn(
          this.#queue,
          name,
          () => undefined,
          (answer) => this.#mergeIfLeft(name, answer),
        );
      }),
    );
  }

  /** This device's place among those who keep the key; the last one's where it keeps none. */
  #turnOf({ bucket, key }: KeyName): number | undefined {
    const owners = this.#ports.ownersOf(bucket, key);
    const place = owners.indexOf(this.#ports.self);
    const turn = place < 0 ? owners.length : place;
    return turn < TURNS_MAX ? turn : undefined;
  }

  /** Mostly somebody has merged it by now: the own copy says so, and asks nobody. */
  #mergeIfLeft(name: KeyName, done: Done): void {
    this.#read({ kind: 'get', ...name, r: 'one', isHere: true }, (own) => {
      if (own?.siblings.length === 1) done(true);
      else this.#merge(name, done);
    });
  }

  #merge(name: KeyName, done: Done): void {
    this.#read({ kind: 'get', ...name }, (read) => this.#mergeRead(name, read, done));
  }

  #mergeRead(name: KeyName, read: ReadOutcome | undefined, done: Done): void {
    if (read === undefined || read.siblings.length < 2) return done(read !== undefined);
    const merged = this.#mergedOf(read);
    if (merged === undefined || !this.#mayAgain(name)) return done(false);
    const { value, contentType } = merged;
    const put = {
      kind: 'put',
      ...name,
      value: Buffer.from(value),
      contentType,
      context: read.context,
      writeId: idOfMerge(read.siblings, merged),
    } as const;
    this.#execute(put, { ...put, w: 'any' }, (written) => done(written?.kind === 'written' && written.siblings === 1));
  }

  #mergedOf({ siblings, base, isBaseOld = false, rounds }: ReadOutcome): Merged | undefined {
    if (siblings.some(({ origin }) => origin === 'apart')) return undefined;
    const atOnce = isBaseOld || base === undefined ? [] : [{ of: siblings.map(({ dot }) => dot), base }];
    try {
      return mergedInRounds(siblings, rounds ?? atOnce);
    } catch (error) {
      this.#ports.failed(error);
      return undefined;
    }
  }

  #read(get: Get, done: (read: ReadOutcome | undefined) => void): void {
    this.#execute(get, { ...get, r: 'one' }, (read) => done(read?.kind === 'read' ? read : undefined));
  }

  /** Where a quorum cannot be reached, with whoever is there: nothing is replaced that was not read. */
  #execute(command: Command, alone: Command, done: (outcome: Outcome | undefined) => void): void {
    this.#ports.execute(command, (outcome) => {
      if (outcome?.kind === 'unreachable') this.#ports.execute(alone, done);
      else done(outcome);
    });
  }

  #mayAgain(name: KeyName): boolean {
    const nowMs = this.#ports.nowMs();
    for (const [id, times] of this.#merged) if ((times.at(-1) ?? 0) < nowMs - MINUTE_MS) this.#merged.delete(id);
    const times = (this.#merged.get(idOf(name)) ?? []).filter((ms) => ms >= nowMs - MINUTE_MS);
    if (times.length >= MERGES_A_MINUTE) return false;
    this.#merged.set(idOf(name), [...times, nowMs]);
    return true;
  }

  #look(): void {
    this.#ports.execute({ kind: 'buckets' }, (known) => {
      const buckets = known?.kind === 'buckets' ? known.configured.map(({ bucket }) => bucket) : [];
      this.#lookIn(
        buckets.filter((bucket) => this.#isWanted(bucket)),
        undefined,
      );
    });
  }

  #lookIn([bucket, ...others]: readonly string[], after: KeyName | undefined): void {
    if (this.#isStopped) return;
    if (bucket === undefined) {
      this.#stopLooking = this.#ports.after(LOOK_AGAIN_MS, () => this.#look());
      return;
    }
    this.#ports.execute({ kind: 'conflicts', bucket, limit: PAGE, isHere: true, ...(after && { after }) }, (page) => {
      const { entries, next } = page?.kind === 'conflicts' ? page : { entries: [], next: undefined };
      for (const { entry } of entries) this.found({ bucket, key: entry.key });
      this.#lookIn(next === undefined ? others : [bucket, ...others], next);
    });
  }
}

function mergedInRounds(siblings: readonly ReadSibling[], rounds: readonly MergeRound[]): Merged | undefined {
  const versions = new Map(siblings.map((sibling) => [sibling.dot, versionOf(sibling)]));
  let merged: Merged | undefined;
  for (const { of, base } of rounds) {
    merged = mergedByItself(
      of.flatMap((dot) => versions.get(dot) ?? []),
      versionOf(base),
    );
    const [dot] = of;
    if (merged === undefined || dot === undefined) return undefined;
    versions.set(dot, { ...merged, dot, encoding: 'utf8', deleted: false });
  }
  return merged;
}

/** An id for the merged versions and their result: another result is another write. */
function idOfMerge(siblings: readonly ReadSibling[], { value, contentType }: Merged): string {
  const dots = siblings.map(({ dot }) => dot).sort();
  return (
    MERGED +
    createHash('sha256')
      .update(JSON.stringify([dots, contentType, value]))
      .digest('base64url')
  );
}

function versionOf({ dot, value, contentType }: ReadSibling): Version {
  const text = value === undefined ? null : textIn(value);
  const known = { dot, contentType, deleted: value === undefined };
  return text === undefined ? { ...known, value: '', encoding: 'base64' } : { ...known, value: text, encoding: 'utf8' };
}

/** `undefined`: not UTF-8, or bytes that would not come back the same. */
function textIn(bytes: Uint8Array): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

function idOf({ bucket, key }: KeyName): string {
  return `${bucket}\0${key}`;
}
