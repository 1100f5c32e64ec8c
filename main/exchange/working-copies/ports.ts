/** The parts of the member that editing in place uses. */
import type { Engine } from '../../base/engine/engine.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import type { Files } from '../../data/files/files.ts';
import type { MovingKeys } from '../../data/moves/index.ts';
import type { Presence } from './presence.ts';

export interface EditingTeam {
  readonly id: string;
  readonly engine: Engine;
  /** Reads and writes with the offline fallback, and protects the parts of the files that it writes. */
  readonly moves: MovingKeys;
  readonly files: Pick<Files, 'read' | 'uploads'>;
  readonly presence: Pick<Presence, 'publish'>;
}

export interface EditingPorts extends Pick<Scope, 'clock' | 'files' | 'log' | 'signal'> {
  /** `undefined` without a team. Working copies outlive a team. */
  readonly team: () => EditingTeam | undefined;
}
