import { onDestroy } from 'svelte';
import type { App } from '../context/app.svelte.ts';
import { ConflictQueue, setConflictQueue } from '../workspace/conflicts/list/queue.svelte.ts';
import { getFolderTables } from './folder-tables.svelte.ts';
import { liveRowTitles, type RowTitles } from './row-titles.svelte.ts';

/** Gives a screen's components the ordered conflicts. Call it while the screen initializes. */
export function provideConflictQueue(app: App): void {
  const queue = setConflictQueue(new ConflictQueue(app, (name) => titleOf(name)));
  const titleOf: RowTitles = liveRowTitles(app, getFolderTables(), () => queue.unsorted);
  $effect(() => void (app.conflicts && queue.outdate()));
  onDestroy(() => queue.close());
}
