<script lang="ts">
  /** An error with advice on how to recover. */
  import { TriangleAlert } from '@lucide/svelte';
  import type { TransferError } from '../../client/transfer-text.ts';

  interface Props {
    trouble: TransferError;
    testid: string;
  }
  let { trouble, testid }: Props = $props();
</script>

<div class="trouble" role="alert" data-testid={testid}>
  <TriangleAlert size={16} aria-hidden="true" />
  <div>
    <p class="title">{trouble.title}</p>
    <p>{trouble.text}</p>
  </div>
</div>

<style>
  .trouble {
    display: flex;
    gap: var(--space-3);
    padding: var(--space-3);
    border-radius: var(--radius-m);
    background: var(--danger-soft);
    overflow-wrap: anywhere;
  }
  .trouble :global(svg) {
    flex: none;
    margin-top: 0.2rem;
    color: var(--danger);
  }
  .title {
    font-weight: var(--weight-medium);
  }
</style>
