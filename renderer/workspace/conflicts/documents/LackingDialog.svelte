<script lang="ts">
  /** Names the listed changes that the saved file lacks, before it replaces the other versions. */
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import ChangeList from './ChangeList.svelte';
  import { getCombine } from './combine.svelte.ts';
  import type { Lacking } from './comparison.ts';
  import { t } from './messages.ts';

  let { lacking }: { lacking: Lacking } = $props();
  const combine = getCombine();
  const { finish } = combine;
  const { changes, count, error } = $derived(lacking);
</script>

<ConfirmDialog
  title={error === undefined ? t('lacking', { count }) : t('notChecked')}
  description={error ?? t('lackingText')}
  label={t('finishAnyway')}
  variant="danger"
  testid="combine-lacking"
  cancelLabel={t('goBack')}
  prefersCancel
  onConfirm={() => finish.run(lacking)}
  onClose={() => (combine.lacking = null)}
>
  {#if changes.length > 0}<ChangeList {changes} />{/if}
</ConfirmDialog>
