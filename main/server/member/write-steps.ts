/** Lists the steps of a write from a feature to the engine. A step's own reads pass only the later steps. */
import type { Engine } from '../../base/engine/engine.ts';
import { guardBuckets } from '../../base/engine/internal-buckets.ts';
import type { EngineStep } from '../../base/engine/steps.ts';
import { markKeptTimes } from '../../data/expiry/restored.ts';
import type { FolderMoves } from '../../data/folder-moves/folder-moves.ts';
import { markMovedFolders } from '../../data/folder-moves/marking.ts';
import type { NoticeSender } from '../../data/inbox/notice-sender.ts';
import { reportLinkWrites, type WriteListeners } from '../../data/links/late-links.ts';
import { markOrigins } from '../../data/moves/index.ts';

/** The parts of a session that the steps use. */
export interface StepParts {
  readonly folderMoves: FolderMoves;
  readonly linkWrites: WriteListeners;
  readonly notices: NoticeSender;
}

type WriteStep = (parts: StepParts) => EngineStep<Engine>;

export const WRITE_STEPS: readonly WriteStep[] = [
  // Marks what is created in a folder that has moved (`@~`).
  // It decides by the marks that the writer gave, such as a move's `@<`, so it runs before any are added.
  ({ folderMoves }) => markMovedFolders(() => folderMoves.routes),
  // Marks the creation, deletion and restoration of a record (`@<`, `@x`, `@-`, `@=`).
  // Notices identify their record by these marks.
  () => markOrigins,
  // Marks a record that is restored after it has expired (`@e`), so that it stays.
  // It adds the last mark. The later steps see the write as it is stored.
  () => markKeptTimes,
  // Reports a write that may add links, so that they can follow a concurrent move.
  // It neither changes nor delays the write, and is independent of the other steps.
  ({ linkWrites }) => reportLinkWrites(linkWrites),
  // Sends notices of mentions, assignments and overruled versions.
  // It needs the marks of the origin, and reads the version that the write replaces.
  ({ notices }) => notices.step,
  // Refuses changes to internal buckets that need an administrator.
  // It is last, so that it also checks the earlier steps' own writes.
  () => guardBuckets,
];
