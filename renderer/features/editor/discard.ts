/** What somebody typed is given up with one click, and can be had back with another. */
import type { Entry } from './entry.svelte.ts';
import { messageOf } from '../../client/client.ts';
import { notify } from '../../ui/notices.ts';

export function giveUp(
  entry: Pick<Entry, 'takeElsewhere' | 'discardDraft'>,
  by: 'takeElsewhere' | 'discardDraft',
): void {
  const haveBack = entry[by]();
  if (haveBack !== null) offer(haveBack, 'info', 'What you typed was dropped.');
}

function offer(haveBack: () => Promise<void>, kind: 'info' | 'error', words: string): void {
  notify(kind, words, {
    label: 'Undo',
    onClick: () => void haveBack().catch((error: unknown) => offer(haveBack, 'error', messageOf(error))),
  });
}
