<script lang="ts">
  /** Switches a CSV file between its grid and its text. */
  import Choices from './Choices.svelte';
  import { t } from './messages.ts';

  interface Props {
    showsGrid: boolean;
    /** False while the text on screen is not the stored version, which the grid would show. */
    hasGrid?: boolean;
    onChoose: (showsGrid: boolean) => void;
  }
  let { showsGrid, hasGrid = true, onChoose }: Props = $props();

  const choices = $derived([
    { value: true, label: t('table'), isDisabled: !hasGrid },
    { value: false, label: t('text') },
  ]);
</script>

<div class="bar"><Choices legend={t('showAs')} {choices} chosen={showsGrid} {onChoose} /></div>

<style>
  .bar {
    flex: none;
    padding: 0 var(--space-3);
    border-top: 1px solid var(--line);
  }
</style>
