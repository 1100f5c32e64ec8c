import { SvelteMap } from 'svelte/reactivity';

/** Opens the dialog for a new column of each open table, by bucket. `onClosed` restores the caller's focus. */
export const columnAdders = new SvelteMap<string, (onClosed: () => void) => void>();
