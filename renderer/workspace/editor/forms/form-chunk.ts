/** The bars of a JSON value load with its form, which keeps them out of the startup code. */
export { default } from './FormArea.svelte';
export { default as FormBar } from './FormBar.svelte';
export { default as JsonErrorBar } from './JsonErrorBar.svelte';
