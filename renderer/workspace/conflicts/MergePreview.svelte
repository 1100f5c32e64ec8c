<script lang="ts">
  /** A button that shows the whole note or record as it would be saved. */
  import { Eye } from '@lucide/svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import IconButton from '../../ui/IconButton.svelte';
  import { getMerge } from './merge.svelte.ts';
  import RecordFields from './RecordFields.svelte';
  import UndecidedText from './UndecidedText.svelte';
  import { t } from './messages.ts';

  const merge = getMerge();
  const preview = $derived(merge.outcome?.preview ?? '');
  let open = $state(false);
</script>

<IconButton label={t('preview')} data-testid="merge-show-preview" onclick={() => (open = true)}>
  <Eye aria-hidden="true" />
</IconButton>
<Dialog
  {open}
  title={t('preview')}
  description={merge.openCount > 0 ? t('openCount', { count: merge.openCount }) : t('allDecided')}
  testid="merge-preview"
  onClose={() => (open = false)}
>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (a long result scrolls by keyboard) -->
  <div class="scroll-region" tabindex="0" role="group" aria-label={t('result')} data-autofocus>
    {#if merge.model?.kind === 'json'}
      <RecordFields json={preview} />
    {:else}
      <pre class="source-text"><UndecidedText text={preview} /></pre>
    {/if}
  </div>
</Dialog>
