/**
 * What happens to a write between a feature and the engine. `npm run openapi` copies this list into
 * docs/architecture.md. A step's own reads pass only the later steps.
 */
import type { Engine } from '../../base/engine/engine.ts';
import { guardBuckets } from '../../base/engine/internal-buckets.ts';
import type { EngineStep } from '../../base/engine/steps.ts';
import { markKeptTimes } from '../../data/expiry/restored.ts';
import type { FolderMoves } from '../../data/folder-moves/folder-moves.ts';
import { markMovedFolders } from '../../data/folder-moves/marking.ts';
import type { NoticeSender } from '../../data/inbox/notice-sender.ts';
import { reportLinkWrites, type WriteListeners } from '../../data/links/late-links.ts';
import { markOrigins } from '../../data/moves/record/births.ts';
import type { TeamLevel } from '../../team/level.ts';

/** The parts of a session that the steps use. */
export interface StepParts {
  readonly folderMoves: FolderMoves;
  readonly level: TeamLevel;
  readonly linkWrites: WriteListeners;
  readonly notices: NoticeSender;
}

interface WriteStep {
  readonly file: string;
  readonly does: string;
  /** The reason for its position. */
  readonly why: string;
  readonly create: (parts: StepParts) => EngineStep<Engine>;
}

export const WRITE_STEPS: readonly WriteStep[] = [
  {
    file: 'main/data/folder-moves/marking.ts',
    does: 'Marks what is created in a folder that has moved (`@~`).',
    why: "It decides by the marks that the writer gave, such as a move's `@<`, so it runs before any are added.",
    create: ({ folderMoves }) => markMovedFolders(() => folderMoves.routes),
  },
  {
    file: 'main/data/moves/record/births.ts',
    does: 'Marks the creation, deletion and restoration of a record (`@<`, `@x`, `@-`, `@=`).',
    why: 'Notices identify their record by these marks.',
    create: ({ level }) => markOrigins(level),
  },
  {
    file: 'main/data/expiry/restored.ts',
    does: 'Marks a record that is restored after it has expired (`@e`), so that it stays.',
    why: 'It adds the last mark. The later steps see the write as it is stored.',
    create: () => markKeptTimes,
  },
  {
    file: 'main/data/links/late-links.ts',
    does: 'Reports a write that may add links, so that they can follow a concurrent move.',
    why: 'It neither changes nor delays the write, and is independent of the other steps.',
    create: ({ linkWrites }) => reportLinkWrites(linkWrites),
  },
  {
    file: 'main/data/inbox/notice-sender.ts',
    does: 'Sends notices of mentions, assignments and overruled versions.',
    why: 'It needs the marks of the origin, and reads the version that the write replaces.',
    create: ({ notices }) => notices.step,
  },
  {
    file: 'main/base/engine/internal-buckets.ts',
    does: 'Refuses changes to internal buckets that need an administrator.',
    why: "It is last, so that it also checks the earlier steps' own writes.",
    create: () => guardBuckets,
  },
];
