/** Facts about jobs that the member and its clients share. */
import type { Job, TeamCopy } from '../contract/index.ts';

export type JobOf<Kind extends Job['kind']> = Job & { readonly kind: Kind };

export function isRunning({ state }: Pick<Job, 'state'>): boolean {
  return state === 'previewing' || state === 'running' || state === 'undoing';
}

export function isCopyRunning(
  copy: TeamCopy,
): copy is TeamCopy & { state: 'reading' | 'copying' | 'removing' | 'undoing' } {
  return ['reading', 'copying', 'removing', 'undoing'].includes(copy.state);
}

/** Moves and deletions are undone by a new job. */
export function isMoveOrDeletion({ kind }: Pick<Job, 'kind'>): boolean {
  return kind === 'move' || kind === 'deletion' || kind === 'undeletion';
}
