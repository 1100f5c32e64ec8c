/** One member's side of a cluster's partition. It blocks whole connections, so gossip is cut like all other traffic. */
import type { Parts, RunningHost } from '../base/engine/engine.ts';
import type { MemberBackend } from '../server/member/member-backend.ts';
import type { Peer } from './protocol.ts';

export class PartitionedNetwork {
  /** The latest host of each identity in this process. */
  readonly #hosts = new Map<string, RunningHost>();
  #blocked: ReadonlySet<string> = new Set();

  applyTo(parts: Parts): Parts {
    return {
      ...parts,
      startHost: async (init) => {
        const host = await parts.startHost({ ...init, isBlocked: (member) => this.#blocked.has(member) });
        this.#hosts.set(init.identity.signer.member, host);
        return host;
      },
    };
  }

  /** Refuses new connections with these members. `reconnect` closes the open ones. */
  block(members: readonly string[]): void {
    this.#blocked = new Set(members);
  }

  /** Dials reachable peers at once, because the member's own retries back off to 30 s. */
  async reconnect(backend: MemberBackend, peers: readonly Peer[]): Promise<readonly string[]> {
    const host = this.#hosts.get(backend.memberId);
    if (host === undefined) return ['has not started its network'];
    for (const { memberId, listen, isReachable } of peers) {
      if (!isReachable) host.transport.drop(memberId);
      // One side of each pair dials.
      else if (backend.memberId < memberId && !host.routes().has(memberId))
        for (const address of listen) await host.reach(address).finally(() => host.forget(address));
    }
    const known = backend.engine()?.members() ?? [];
    return peers.flatMap(({ memberId, name, isReachable }) => {
      if (!isReachable)
        return host.connections().some(({ member }) => member === memberId) ? [`is still connected to ${name}`] : [];
      const isAlive = known.some(({ record, liveness }) => record.member === memberId && liveness === 'alive');
      return isAlive && host.routes().has(memberId) ? [] : [`is not connected to ${name}`];
    });
  }
}
