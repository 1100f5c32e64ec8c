<script lang="ts">
  /** The footer's buttons while the user combines versions. */
  import Button from '../../../ui/controls/Button.svelte';
  import { getCombine } from './combine.svelte.ts';
  import LackingDialog from './LackingDialog.svelte';
  import { t } from './messages.ts';

  const combine = getCombine();
  const { finish, upload } = combine;
</script>

<Button variant="ghost" disabled={finish.isBusy} onclick={() => void combine.leave()}>{t('back')}</Button>
<Button variant="primary" disabled={upload.isBusy} busy={finish.isBusy} onclick={() => void finish.run()}>
  {t('done')}
</Button>
{#if combine.lacking !== null}<LackingDialog lacking={combine.lacking} />{/if}
