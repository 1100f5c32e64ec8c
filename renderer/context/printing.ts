import type { Actions } from './actions.svelte.ts';

/** What is open prints all of itself; elsewhere the page is what there is to print. */
export function printOpen({ now }: Pick<Actions, 'now'>): void {
  const own = now.find(({ id }) => id === 'print');
  if (own === undefined) window.print();
  else own.run();
}
