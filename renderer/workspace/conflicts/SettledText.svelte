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
    <pre class="source-text">{lines.slice(0, 3).join('\n')}</pre>
    <button class="link-button" type="button" onclick={() => (unfolded = true)}>
      {t('sharedLines', { count: lines.length - 6 })}
    </button>
    <pre class="source-text">{lines.slice(-3).join('\n')}</pre>
  {:else}
    <pre class="source-text">{lines.join('\n')}</pre>
  {/if}
</div>

<style>
  .settled {
    padding: 0 var(--space-4);
    color: var(--text-muted);
  }
  pre {
    line-height: 1.55;
  }
  button {
    padding: var(--space-1) 0;
  }
</style>
