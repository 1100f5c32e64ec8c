/** The parts of two members that a copy uses. */
import type { Engine } from '../../base/engine/engine.ts';
import type { ExpiryPorts } from '../../data/expiry/scan.ts';
import type { Files } from '../../data/files/files.ts';
import type { KnownMoves } from '../../data/folder-moves/folder-moves.ts';
import type { Imports } from '../imports/imports.ts';
import type { Emptyings } from '../../data/trash/emptyings.ts';
import type { Links } from '../../data/links/links.ts';

export interface CopyTeam {
  readonly teamId: string;
  readonly name: string;
  readonly isReader: boolean;
  readonly isEncrypted: boolean;
  readonly engine: Engine;
  readonly files: Pick<Files, 'read' | 'keep' | 'uploads' | 'parts'>;
  readonly emptyings: Pick<Emptyings, 'start'>;
  readonly links: Pick<Links, 'links' | 'linkedAmong'>;
  readonly folderMoves: KnownMoves;
  readonly imports: Imports;
  readonly expiry: ExpiryPorts;
}

/** The target may be locked or gone, so a step opens it only if it needs it. */
export interface MoveTeams {
  readonly source: CopyTeam;
  readonly openTarget: () => Promise<CopyTeam>;
}

export interface CopyPorts {
  /** The source's id in the list of teams. */
  readonly id: string;
  readonly dataDir: string;
  /** Resolves an id or a name to an id. @throws ApiError `NOT_FOUND`. */
  idOf(team: string): string;
  /** Waits for a team that is starting. @throws ApiError `TEAM_UNAVAILABLE`, `NO_TEAM`. */
  team(id: string): Promise<CopyTeam>;
  /** Whether any team of this device has an encrypted data folder, even a locked one. */
  hasEncryptedTeam(): Promise<boolean>;
}
