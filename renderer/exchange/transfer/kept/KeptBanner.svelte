<script lang="ts">
  /** Reports the changes that this device made before it heard of its demotion. */
  import Banner from '../../../ui/feedback/Banner.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import KeptDialog from './KeptDialog.svelte';
  import { t } from './messages.ts';

  interface Props {
    count: number;
  }
  let { count }: Props = $props();

  let isOpen = $state(false);
</script>

<Banner tone="warn" testid="kept-banner">
  <strong>{t('banner', { count })}</strong>
  {#snippet actions()}<Button data-testid="show-kept" onclick={() => (isOpen = true)}>{t('show')}</Button>{/snippet}
</Banner>
{#if isOpen}<KeptDialog onClose={() => (isOpen = false)} />{/if}
