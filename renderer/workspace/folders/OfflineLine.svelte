<script lang="ts">
  /** A status line that names the offline devices, which may have newer changes. */
  import { MoonStar } from '@lucide/svelte';
  import { offlineNotice } from '../../status/copies/offline-notice.ts';
  import { getApp } from '../../context/app.svelte.ts';

  interface Props {
    away: readonly string[];
  }
  let { away }: Props = $props();
  const app = getApp();
  const names = $derived(away.map((member) => app.nameOf(member)));
</script>

<p
  class="fine-print"
  role="status"
  title={names.length > 3 ? names.join(', ') : undefined}
  data-testid="may-have-newer"
>
  <MoonStar size={13} aria-hidden="true" /><span>{offlineNotice(names)}</span>
</p>

<style>
  p {
    display: flex;
    align-items: baseline;
    gap: var(--space-2);
    padding: var(--space-1) var(--space-4);
    border-top: 1px solid var(--line);
  }
  p :global(svg) {
    flex: none;
    align-self: center;
  }
  /* Hidden while the on-screen keyboard is open, to leave space for the text. */
  :global([data-keyboard]) p {
    display: none;
  }
</style>
