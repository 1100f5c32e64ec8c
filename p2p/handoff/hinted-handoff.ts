/**
 * Hands hints to those they are for (Dynamo, 2007, section 4.6): a few at a time, deleted in one batch
 * once the target has them on disk. A hint replaced meanwhile by a newer one stays.
 *
 * A hint for somebody who left or was removed is kept, from then on, for those who are primaries of
 * its key now: the same object, other addresses, and nothing is deleted before that is on disk.
 */
import { decodeObject } from '../causality/object-codec.ts';
import type { Fencing } from '../fencing/fencing.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { Mutation, StoredHint } from '../ports.ts';
import { ownersToHint } from '../quorum/hinted-owners.ts';
import type { Replica } from '../replica/replica.ts';
import type { MemberId } from '../types.ts';
import type { Confirmations } from '../writes/confirmations.ts';

/** Hints under way to one member: bounds what a returning member has to swallow at once, and what is in memory here. */
const WINDOW = { limit: 32, bytesMax: 8 * 1024 * 1024 };

/** Does with one hint what there is to do, then says whether it has done its work. */
type Handle = (hint: ReadHint, settle: (isDone: boolean) => void) => void;

/** With this member's epoch of before it was read. */
type ReadHint = StoredHint & { readonly readEpoch: number };

export class HintedHandoff {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #replica: Replica;
  readonly #confirmations: Confirmations;
  readonly #draining = new Set<MemberId>();
  /** Those of them for whom hints had gathered. */
  readonly #handing = new Set<MemberId>();

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing, replica: Replica, confirmations: Confirmations) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#replica = replica;
    this.#confirmations = confirmations;
  }

  start(): void {
    this.#kernel.after(this.#kernel.config.hintIntervalMs, () => {
      for (const peer of this.#team.alivePeers()) this.drain(peer);
      this.#readdressAll();
      this.start();
    });
  }

  drain(target: MemberId): void {
    // Hints of a store that is behind may bring back what was deleted since.
    if (this.#fencing.clones.isStale) return;
    this.#begin(target, (hint, settle) => this.#deliver(hint, settle));
  }

  /** Are the hints that had gathered on their way to it? What they bring need not go there in other ways too. */
  isHanding(target: MemberId): boolean {
    return this.#handing.has(target);
  }

  #readdressAll(): void {
    if (this.#team.departed !== undefined) return;
    this.#kernel.query({ kind: 'hint-targets' }, (answer) => {
      for (const target of answer?.kind === 'hint-targets' ? answer.members : []) {
        const isGone = this.#team.roster.get(target) !== undefined && !this.#team.roster.isMember(target);
        if (isGone) this.#begin(target, (hint, settle) => this.#readdress(hint, settle));
      }
    });
  }

  #begin(target: MemberId, handle: Handle): void {
    if (this.#draining.has(target)) return;
    this.#draining.add(target);
    this.#page(target, undefined, handle, true);
  }

  /** @param isGathered What comes behind a page that was not full is new: with a slow target that may never end, and nothing waits for it. */
  #page(target: MemberId, afterId: string | undefined, handle: Handle, isGathered: boolean): void {
    const { readEpoch } = this.#fencing.epoch;
    this.#kernel.query({ kind: 'hints', target, afterId, ...WINDOW }, (answer) => {
      const hints = answer?.kind === 'hints' ? answer.hints : [];
      const last = hints.at(-1);
      if (last === undefined) {
        this.#end(target);
        return;
      }
      if (isGathered) this.#handing.add(target);
      else this.#handing.delete(target);
      const done: Mutation[] = [];
      forEachLimit(
        hints,
        hints.length,
        (hint, next) => {
          handle({ ...hint, readEpoch }, (isDone) => {
            if (isDone) done.push({ kind: 'hint-done', target, ref: hint.ref, object: hint.object });
            next();
          });
        },
        () =>
          this.#settle(done, (isSettled) => {
            if (isSettled && done.length === hints.length)
              this.#page(target, last.ref.id, handle, isGathered && isFull(hints));
            else this.#end(target);
          }),
      );
    });
  }

  #settle(batch: readonly Mutation[], done: (isSettled: boolean) => void): void {
    if (batch.length === 0) done(false);
    else this.#kernel.commit(batch, ({ ok }) => done(ok));
  }

  #end(target: MemberId): void {
    this.#draining.delete(target);
    this.#handing.delete(target);
  }

  #readdress({ ref, object, readEpoch }: ReadHint, settle: (isDone: boolean) => void): void {
    const { n } = this.#team.buckets.settings(ref.bucket);
    const { primaries } = this.#team.placement.preferenceList(ref.partition, n);
    const others = primaries.filter((member) => member !== this.#team.self);
    this.#replica.readdress(ref, object, { readEpoch, targets: ownersToHint(others), keepsReserve: true }, ({ ok }) =>
      settle(ok),
    );
  }

  #deliver(hint: ReadHint, settle: (isDelivered: boolean) => void): void {
    const { target, ref, object, readEpoch } = hint;
    if (!this.#replica.reserve.fitsAt(target, object)) return settle(false);
    const message = {
      kind: 'replicate',
      bucket: ref.bucket,
      key: ref.key,
      object,
      standsFor: undefined,
      asPrimary: false,
      readEpoch,
    } as const;
    requestWithRetry(this.#kernel, target, message, (reply) => {
      if (reply?.kind !== 'replicate-reply' || !reply.durable) {
        settle(false);
        return;
      }
      if (this.#confirmations.isWaiting(ref)) this.#confirmations.held(ref, target, decodeObject(object).context);
      this.#kernel.emit({ kind: 'trace', event: { kind: 'hint-delivered', target, key: ref.key } });
      settle(true);
    });
  }
}

/** The next one may have been too large for the rest of it. */
function isFull(hints: readonly StoredHint[]): boolean {
  return (
    hints.length === WINDOW.limit || hints.reduce((sum, { object }) => sum + object.length, 0) > WINDOW.bytesMax / 2
  );
}
