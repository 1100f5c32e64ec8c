/**
 * Fetches and merges the distinct copies of a key, one from each group of members known to have the same copy. This is
 * not a quorum read, because a quorum that counts fallbacks could skip the only up-to-date owner.
 */
import { EMPTY_OBJECT, merge } from '../causality/key-object.ts';
import { decodeObject } from '../causality/object-codec.ts';
import type { KeyObject } from '../causality/sibling.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { ReplicaServer } from '../replica/replica-server.ts';
import type { KeyRef, MemberId } from '../types.ts';

export interface CopiesRequest {
  readonly ref: KeyRef;
  /** The members that have the key, grouped by identical copy. */
  readonly kinds: readonly (readonly MemberId[])[];
  readonly timeoutMs: number;
  /** Receives the merged copies. `isComplete` is true if every group contributed. */
  readonly done: (object: KeyObject, isComplete: boolean) => void;
}

export class CopiesReader {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #replicas: ReplicaServer;

  constructor(kernel: Kernel, team: TeamState, replicas: ReplicaServer) {
    this.#kernel = kernel;
    this.#team = team;
    this.#replicas = replicas;
  }

  read({ ref, kinds, timeoutMs, done }: CopiesRequest): void {
    let merged: KeyObject = EMPTY_OBJECT;
    let isComplete = true;
    let left = kinds.length;
    for (const holders of kinds) {
      this.#fetch(ref, holders, timeoutMs, (object) => {
        merged = merge(merged, object ?? EMPTY_OBJECT);
        isComplete &&= object !== undefined;
        left -= 1;
        if (left === 0) done(merged, isComplete);
      });
    }
  }

  /** Tries the members in turn, moving on when one fails, is slow, or has handed off its copy. */
  #fetch(
    ref: KeyRef,
    holders: readonly MemberId[],
    timeoutMs: number,
    done: (object: KeyObject | undefined) => void,
  ): void {
    const requestIds: number[] = [];
    const timers: ReturnType<Kernel['after']>[] = [];
    let asked = 0;
    let failed = 0;
    let isDone = false;
    const finish = (object: KeyObject | undefined): void => {
      if (isDone) return;
      isDone = true;
      for (const timer of timers) this.#kernel.timers.cancel(timer);
      for (const id of requestIds) this.#kernel.forget(id);
      done(object);
    };
    const fail = (): void => {
      failed += 1;
      if (failed === holders.length) finish(undefined);
      else next();
    };
    const next = (): void => {
      const holder = holders[asked];
      if (isDone || holder === undefined) return;
      asked += 1;
      timers.push(this.#kernel.after(this.#kernel.config.hedgeAfterMs, next));
      const id = this.#ask(ref, holder, (object) => {
        const wasHandedOff = object?.siblings.length === 0 && failed < holders.length - 1;
        if (object === undefined || wasHandedOff) fail();
        else finish(object);
      });
      if (id !== undefined) requestIds.push(id);
    };
    timers.push(this.#kernel.after(timeoutMs, () => finish(undefined)));
    next();
  }

  #ask(ref: KeyRef, holder: MemberId, done: (object: KeyObject | undefined) => void): number | undefined {
    if (holder === this.#team.self) {
      this.#replicas.readLocal(ref, (held) =>
        done(typeof held === 'string' ? undefined : (held?.object ?? EMPTY_OBJECT)),
      );
      return undefined;
    }
    const message = { kind: 'read', bucket: ref.bucket, key: ref.key, digest: false, asPrimary: false } as const;
    return this.#kernel.request(holder, 'quorum', message, (reply) => {
      if (reply?.kind !== 'read-reply' || reply.refused) done(undefined);
      else done(reply.object === undefined ? EMPTY_OBJECT : decodeObject(reply.object));
    });
  }
}
