import type { Clients } from '../clients/clients.ts';
import type { Faults } from '../world/faults.ts';
import type { Simulator } from '../world/simulator.ts';
import type { History } from './history.ts';

/** A run after its final check, as the checkers that add further phases see it. */
export interface HealedRun {
  readonly sim: Simulator;
  readonly history: History;
  readonly faults: Faults;
  readonly clients: Clients;
  readonly keyComparisons: number;
  /** Runs until `find` reports no problem. A timeout violates the invariant. */
  waitUntil(invariant: string, find: () => string | undefined): void;
  agree(sinceMs: number, how: string): void;
}
