/** Requests need a direct connection to each owner, so the connection limit grows with the team. */
import { CONNECTIONS_MAX, CONNECTIONS_MIN } from '../limits.ts';
import type { HostLimits } from '../limits.ts';

/** The part of libp2p's connection manager that enforces the limit. */
export interface ConnectionManager {
  getConnections(): readonly unknown[];
  getMaxConnections(): number;
  setMaxConnections(max: number): void;
}

export interface ConnectionLimit {
  readonly max: number;
  /** The team has more members than connections, or all connections are in use. */
  readonly isReached: boolean;
}

/** Two members that dial each other simultaneously keep two connections. */
export function connectionsFor(peers: number, { strangersMax, socketsMax }: HostLimits): number {
  return Math.max(CONNECTIONS_MIN, Math.min(2 * peers + strangersMax, socketsMax, CONNECTIONS_MAX));
}

export class ConnectionLimiter {
  readonly #manager: ConnectionManager;
  readonly #limits: HostLimits;
  #peers = 0;

  constructor(manager: ConnectionManager, limits: HostLimits) {
    this.#manager = manager;
    this.#limits = limits;
  }

  setPeerCount(peers: number): void {
    this.#peers = peers;
    this.#manager.setMaxConnections(connectionsFor(peers, this.#limits));
  }

  limit(): ConnectionLimit {
    const max = this.#manager.getMaxConnections();
    return { max, isReached: this.#peers > max || this.#manager.getConnections().length >= max };
  }
}
