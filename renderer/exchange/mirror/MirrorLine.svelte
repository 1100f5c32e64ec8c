<script lang="ts">
  /** A mirror's folder and state. */
  import { CircleCheck, Clock, RefreshCw, TriangleAlert } from '@lucide/svelte';
  import type { Mirror } from '../../../main/contract/index.ts';
  import { t } from './messages.ts';
  import { isOnlyWaiting, mirrorStateText } from './mirror-text.ts';

  let { mirror }: { mirror: Mirror } = $props();
  const isFine = $derived(mirror.state === 'synced' && mirror.problemCount === 0 && mirror.question === undefined);
  const Icon = $derived(
    isFine ? CircleCheck : mirror.state === 'syncing' ? RefreshCw : isOnlyWaiting(mirror) ? Clock : TriangleAlert,
  );
</script>

<div class="line" data-testid="mirror-state">
  <Icon size={18} aria-hidden="true" />
  <div>
    <p role="status"><strong>{mirrorStateText(mirror)}</strong></p>
    <p class="small-print">{mirror.dir}</p>
    <p class="small-print">{t('files', { count: mirror.files })}</p>
  </div>
</div>

<style>
  .line {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--space-3);
    overflow-wrap: anywhere;
  }
  .line :global(svg) {
    margin-top: 0.125rem;
  }
</style>
