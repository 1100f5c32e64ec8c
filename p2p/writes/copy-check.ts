/**
 * Asks the owners of keys whether they have what was written here, as long as too few are known to:
 * hints that others keep, exchanges and reads bring copies there in ways that this member does not see.
 *
 *     keys not confirmed ──► each alive owner that is not known to have it: its hash ── equal: it has
 *                                                                          └─ not ──► its object: does it cover the write?
 *
 * A few at a time, and as long as that confirms anything without a rest.
 */
import { bytesEqual } from '../bytes/bytes.ts';
import type { CausalContext } from '../causality/causal-context.ts';
import { clockHash, decodeObject } from '../causality/object-codec.ts';
import type { KeyObject } from '../causality/sibling.ts';
import { forEachLimit } from '../kernel/for-each-limit.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { requestWithRetry } from '../kernel/request-with-retry.ts';
import type { TeamState } from '../membership/team-state.ts';
import { decodeStored } from '../replica/object-summary.ts';
import type { KeyRef, MemberId } from '../types.ts';
import type { Confirmation, Confirmations } from './confirmations.ts';

const LOOK_EVERY_MS = 1_000;
const KEYS_AT_ONCE = 32;

export class CopyCheck {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #confirmations: Confirmations;
  readonly #isHanding: (member: MemberId) => boolean;

  /** @param isHanding Hints are on their way there: each says by itself what it brought. */
  constructor(kernel: Kernel, team: TeamState, confirmations: Confirmations, isHanding: (member: MemberId) => boolean) {
    this.#kernel = kernel;
    this.#team = team;
    this.#confirmations = confirmations;
    this.#isHanding = isHanding;
  }

  start(): void {
    this.#kernel.after(LOOK_EVERY_MS, () => this.#look());
  }

  #look(): void {
    if (this.#team.departed !== undefined) return;
    if (this.#confirmations.isToRecount) this.#recount();
    const waiting = this.#team.alivePeers().length === 0 ? [] : this.#confirmations.unconfirmed(KEYS_AT_ONCE);
    forEachLimit(
      waiting,
      KEYS_AT_ONCE,
      (one, next) => this.#lookAt(one, next),
      () => {
        if (waiting.some(({ ref }) => !this.#confirmations.isWaiting(ref))) this.#look();
        else this.start();
      },
    );
  }

  #lookAt(waiting: Confirmation, done: () => void): void {
    const { ref } = waiting;
    const members = this.#unheard(waiting);
    this.#kernel.read(ref, (bytes, failure) => {
      const own = bytes && decodeStored(bytes);
      // Of a record that is damaged, nobody knows what it covers.
      if (failure === undefined && (bytes === undefined || own !== undefined))
        this.#confirmations.kept(waiting, own?.context);
      forEachLimit(
        members,
        KEYS_AT_ONCE,
        (member, next) => {
          this.#ask(ref, own, member, (context) => {
            if (context !== undefined) this.#confirmations.held(ref, member, context);
            next();
          });
        },
        done,
      );
    });
  }

  /** Owners, and those who are about to be, that are there, on machines that are not known to have the write. */
  #unheard({ ref, machines }: Confirmation): readonly MemberId[] {
    const { n } = this.#team.buckets.settings(ref.bucket);
    const own = this.#team.machineOf(this.#team.self);
    return this.#team.ownersOf(ref.partition, n).filter((member) => {
      const machine = this.#team.machineOf(member);
      return (
        machine !== own && !machines.has(machine) && this.#team.liveness(member) === 'alive' && !this.#isHanding(member)
      );
    });
  }

  /** The member's context of the key. `undefined` = nothing, or no answer. */
  #ask(
    ref: KeyRef,
    own: KeyObject | undefined,
    member: MemberId,
    done: (context: CausalContext | undefined) => void,
  ): void {
    const { bucket, key } = ref;
    const message = { kind: 'read', bucket, key, asPrimary: false } as const;
    requestWithRetry(this.#kernel, member, { ...message, digest: true }, (reply) => {
      const hash = reply?.kind === 'read-reply' ? reply.hash : undefined;
      if (hash === undefined) done(undefined);
      else if (own !== undefined && bytesEqual(hash, clockHash(ref, own))) done(own.context);
      else {
        requestWithRetry(this.#kernel, member, { ...message, digest: false }, (whole) => {
          const object = whole?.kind === 'read-reply' ? whole.object : undefined;
          done(object && decodeObject(object).context);
        });
      }
    });
  }

  #recount(): void {
    this.#kernel.query({ kind: 'hint-targets' }, (answer) => {
      if (answer?.kind === 'hint-targets' && answer.members.length === 0) this.#confirmations.recounted();
    });
  }
}
