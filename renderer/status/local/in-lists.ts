/** The parts of this feature that lists show, as one lazily loaded chunk. */
export { default as LocalMark } from './LocalMark.svelte';
export { localFilesOf } from './local-files.svelte.ts';
