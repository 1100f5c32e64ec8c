import { SvelteMap } from 'svelte/reactivity';

/** The field of each open table's `nameColumn`, by bucket. A row's page cannot tell it from its own row. */
export const shownNameFields = new SvelteMap<string, string>();
