<script lang="ts">
  /** A passage that is the same in all versions. A long passage collapses to its first and last lines. */
  import { t } from './messages.ts';

  interface Props {
    text: string;
  }
  let { text }: Props = $props();

  const LINES_MAX = 9;
  const lines = $derived(text.replace(/\n$/, '').split('\n'));
  const folds = $derived(lines.length > LINES_MAX);
  let unfolded = $state(false);
</script>

<div class="settled">
  {#if folds && !unfolded}
    <pre>{lines.slice(0, 3).join('\n')}</pre>
    <button type="button" onclick={() => (unfolded = true)}>{t('sharedLines', { count: lines.length - 6 })}</button>
    <pre>{lines.slice(-3).join('\n')}</pre>
  {:else}
    <pre>{lines.join('\n')}</pre>
  {/if}
</div>

<style>
  .settled {
    padding: 0 var(--space-4);
    color: var(--text-muted);
  }
  pre {
    font-family: var(--font-mono);
    font-size: var(--size-s);
    line-height: 1.55;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  button {
    padding: var(--space-1) 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-size: var(--size-xs);
    cursor: pointer;
  }
</style>
