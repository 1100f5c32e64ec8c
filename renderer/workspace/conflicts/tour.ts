import type { KeyName } from '../../../main/contract/index.ts';
import { hrefOf } from '../../context/router.svelte.ts';

/**
 * Whether the demo's tour opened this tab, is still open, and waits for this merge. The tour says so in the tab's name.
 * Closing the tab leads back to the tour, so the window needs neither its address nor its token.
 */
export function isTourMerge({ bucket, key }: KeyName): boolean {
  const { name } = window;
  const isTourOpen = (window.opener as Window | null)?.closed === false;
  return isTourOpen && name.startsWith('ringleaf-tour ') && name.endsWith(hrefOf({ screen: 'merge', bucket, key }));
}
