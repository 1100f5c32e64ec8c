<script lang="ts">
  /** Answers "Safe to close?" */
  import type { Safety } from '../../../main/contract/index.ts';
  import { closingText } from '../../../main/shared/phrases.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { t } from './messages.ts';
  import SharedMachine from '../machine/SharedMachine.svelte';

  interface Props {
    closing: Safety;
  }
  let { closing }: Props = $props();

  const { words, detail } = $derived(closingText(closing));
</script>

<h2>{closing.verdict === 'here-only' ? words : t('closingTitle', { verdict: closing.verdict })}</h2>
<p class="detail" data-testid="closing-detail">{visible(detail)}</p>
{#if closing.verdict === 'one-copy'}<SharedMachine isNamed />{/if}

<style>
  h2 {
    font-size: var(--size-m);
  }
  .detail {
    padding-top: var(--space-1);
    font-size: var(--size-s);
  }
</style>
