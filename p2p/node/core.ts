/**
 * The three objects shared by all parts of a node, from the lowest layer up:
 *
 *     kernel    time, timers, requests to peers and to the store
 *     team      membership, liveness and placement
 *     fencing   whether this store may take part in replication
 *
 * `releases` knows which peers need an update, and `peerStats` measures the others.
 */
import { Fencing } from '../fencing/fencing.ts';
import type { KernelInit } from '../kernel/kernel.ts';
import { Kernel } from '../kernel/kernel.ts';
import { PeerStats } from '../membership/peer-stats.ts';
import { ReleaseGate } from '../membership/release-gate.ts';
import type { TeamInit } from '../membership/team-state.ts';
import { TeamState } from '../membership/team-state.ts';
import { isAcceptedFromReader } from '../read-only-members/reader-filter.ts';
import { isGossip } from '../wire/message.ts';

export interface CoreInit extends KernelInit, TeamInit {
  /** The program's release, reported to peers. */
  readonly release?: string;
}

export class Core {
  readonly kernel: Kernel;
  readonly team: TeamState;
  readonly fencing: Fencing;
  readonly releases: ReleaseGate;
  readonly peerStats: PeerStats;

  constructor(init: CoreInit) {
    this.kernel = new Kernel(init, {
      maySend: (message) =>
        (!this.fencing.isQuarantined || isGossip(message)) &&
        (!this.team.isCopyOnly || message.kind === 'overloaded-reply' || isAcceptedFromReader(message)),
      isConnected: (member) => this.team.detector.isConnected(member),
      self: () => this.team.self,
      replied: (member, kind, tookMs) => {
        const { nowMs } = this.kernel.now;
        this.team.detector.answered(member, tookMs <= init.config.probeTimeoutMs, nowMs, nowMs - tookMs);
        this.team.slowPeers.replied(member, kind, tookMs);
        this.peerStats.answered(member, kind, tookMs);
      },
    });
    this.team = new TeamState(this.kernel, init);
    this.fencing = new Fencing(this.kernel, this.team);
    this.releases = new ReleaseGate(this.kernel, this.team);
    this.peerStats = new PeerStats(this.kernel, this.team, init.release ?? '');
  }
}
