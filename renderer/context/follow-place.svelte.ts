import { untrack } from 'svelte';
import type { Router } from './router.svelte.ts';

/**
 * Keeps a list's subfolder or a table's view in step with `router.place`, in both directions. Call it while the
 * component initializes.
 */
export function followPlace(
  router: Router,
  bucket: string,
  part: 'path' | 'view',
  shown: () => string,
  show: (wanted: string) => void,
): void {
  const follow = (): void => {
    const wanted = router.place?.bucket === bucket ? router.place[part] : undefined;
    untrack(() => wanted !== undefined && wanted !== shown() && show(wanted));
  };
  untrack(follow);
  // In a pre-effect, a list would shrink just before the pending updates of its old rows run.
  $effect(follow);
  const value = $derived(shown());
  $effect(() => {
    const place = { bucket, [part]: value };
    untrack(() => router.setPlace(place));
  });
}
