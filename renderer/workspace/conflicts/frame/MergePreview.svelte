<script lang="ts">
  /** A button that shows the whole note or record as it would be saved. */
  import { Eye } from '@lucide/svelte';
  import { languageOf } from '../../../../main/shared/content-type.ts';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import { getMerge } from '../merge.svelte.ts';
  import RecordFields from '../values/RecordFields.svelte';
  import NoteText from '../passages/NoteText.svelte';
  import { setNoteName } from '../passages/note-context.ts';
  import { t } from '../messages.ts';

  const merge = getMerge();
  setNoteName(merge.name);
  const isMarkdown = $derived(
    merge.model?.columns.some(({ contentType }) => languageOf(contentType) === 'markdown') === true,
  );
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
  <div class="scroll-region outlined" tabindex="0" role="group" aria-label={t('result')} data-autofocus>
    {#if merge.model?.kind === 'json'}
      <RecordFields json={preview} />
    {:else if merge.model?.table !== undefined}
      {const separator = $derived(merge.model.table.separatorFor((decision) => merge.cellOf(decision)))}
      <NoteText text={preview} enclosure={{ is: 'csv', separator, headings: [] }} />
    {:else}
      <NoteText text={preview} {isMarkdown} />
    {/if}
  </div>
</Dialog>

<style>
  div {
    max-height: 60vh;
    padding: var(--space-3);
    overflow: auto;
  }
</style>
