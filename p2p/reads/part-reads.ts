/**
 * Keeps a get from fetching a file part over a slow link twice. A silent peer may already be sending the part: as its
 * reply to this get, or as the write to this device, behind which that reply waits.
 */
import { PARTS_BUCKET } from '../buckets.ts';
import type { KeyObject } from '../causality/sibling.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { ReplicaServer } from '../replica/replica-server.ts';
import type { MemberId } from '../types.ts';
import type { Get } from './get.ts';

/** The share of its timeout for which a get waits for a file part that may be in transit. */
const PART_WAIT_SHARE = 1 / 3;
const PART_POLL_MS = 250;

interface PartEvents {
  /** The part has arrived in the local store. */
  readonly arrived: (get: Get, object: KeyObject) => void;
  readonly waitEnded: (get: Get) => void;
}

export class PartReads {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #replicaServer: ReplicaServer;
  readonly #on: PartEvents;

  constructor(kernel: Kernel, team: TeamState, replicaServer: ReplicaServer, on: PartEvents) {
    this.#kernel = kernel;
    this.#team = team;
    this.#replicaServer = replicaServer;
    this.#on = on;
  }

  /** Defers the fetch of a part from a slow member. Returns false if the get should fetch the object now. */
  deferFetch(get: Get, member: MemberId): boolean {
    if (get.request.ref.bucket !== PARTS_BUCKET || !this.#team.slowPeers.has(member)) return false;
    if (get.response !== 'pending') {
      // The part would serve only read repair, which anti-entropy does once the link is free.
      get.tally.fail(member);
      return true;
    }
    if (get.partWait === 'not-started') this.#poll(get);
    return get.partWait !== 'done';
  }

  #poll(get: Get): void {
    const isInTransit = this.#mayBeInTransit(get);
    const proceed = (): void => {
      if (get.collection === 'closed') return;
      if (isInTransit && get.response === 'pending')
        get.timers.push(this.#kernel.after(PART_POLL_MS, () => this.#poll(get)));
      else {
        get.partWait = 'done';
        this.#on.waitEnded(get);
      }
    };
    get.partWait = 'running';
    if (!get.replies.lacksKey(this.#team.self)) return void get.timers.push(this.#kernel.after(0, proceed));
    this.#replicaServer.readLocal(get.request.ref, (stored) => {
      if (typeof stored === 'object') this.#on.arrived(get, stored.object);
      proceed();
    });
  }

  #mayBeInTransit({ request, tally, replies, startedMs, isHedged }: Get): boolean {
    if (this.#kernel.now.nowMs - startedMs >= PART_WAIT_SHARE * request.timeoutMs) return false;
    return tally.awaits(
      ({ member }) =>
        member !== this.#team.self && !replies.hashes.has(member) && (!isHedged || this.#kernel.isMoving(member)),
    );
  }
}
