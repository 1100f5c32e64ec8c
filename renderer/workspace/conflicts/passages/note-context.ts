/** Provides the key of the note being merged, against which its pictures are resolved. */
import { getContext, setContext } from 'svelte';
import type { KeyName } from '../../../../main/contract/index.ts';

const NOTE = Symbol('note');

export function setNoteName(name: KeyName): void {
  setContext(NOTE, name);
}

/** Returns `undefined` in lists of conflicts, which show no pictures. */
export function getNoteName(): KeyName | undefined {
  return getContext(NOTE);
}
