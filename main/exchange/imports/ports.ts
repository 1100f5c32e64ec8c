/** The parts of the member that imports use. */
import type { Files } from '../../data/files/files.ts';
import type { UndoPorts } from '../../data/undo/revert.ts';

export interface ImportTeam extends UndoPorts {
  /** This member's id. */
  readonly self: string;
  readonly files: Pick<Files, 'keep' | 'uploads'>;
}
