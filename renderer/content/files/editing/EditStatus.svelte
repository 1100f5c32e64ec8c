<script lang="ts">
  /** Shows who has a file open in a program, and whether the saves on this device are stored. */
  import { FilePen, Users } from '@lucide/svelte';
  import { onDestroy, untrack } from 'svelte';
  import type { KeyName } from '../../../../main/contract/index.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { displayMessageOf } from '../../../client/client.ts';
  import { failureText } from '../../../client/error-text.ts';
  import { writerOfMember } from '../../../client/writer.ts';
  import { writersShort } from '../../../client/writer-lists.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Banner from '../../../ui/feedback/Banner.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { launchCopy } from '../../../ui/platform/save-file.ts';
  import { WorkingCopies } from './working-copies.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    name: KeyName;
  }
  let { name }: Props = $props();

  const app = getApp();
  const copies = untrack(() => new WorkingCopies(app, name));
  onDestroy(() => copies.close());
  const own = $derived(copies.own);

  function done(): void {
    app.client.endEdit(name).catch((error: unknown) => notify('error', displayMessageOf(error)));
  }
</script>

{#each ['yes', 'maybe'] as const as open (open)}
  {const writers = $derived(
    app.members.filter(({ memberId }) => copies.others(open).includes(memberId)).map(writerOfMember),
  )}
  {#if writers.length > 0 && !app.isReader}
    <Banner tone="warn" testid="open-elsewhere">
      {#snippet icon()}<Users />{/snippet}
      <strong>
        {t(open === 'yes' ? 'openBy' : 'maybeOpenBy', { names: writersShort(writers), count: writers.length })}
      </strong>
      {t('noLock')}
    </Banner>
  {/if}
{/each}
{#if own?.error !== undefined}
  <Banner tone="danger" testid="edit-failed">
    <strong>{t('notStored')}</strong>
    {failureText(own.error.phrase ?? own.error.message)}
    <span>{t('keptAt', { path: visible(own.path) })}</span>
    {#snippet actions()}
      {#if app.desktop.isAvailable}<Button onclick={() => launchCopy(own.path, 'show')}>{t('showCopy')}</Button>{/if}
      {#if !app.isReader}
        <Button onclick={() => void app.client.edit(name).catch(() => undefined)}>{t('retry')}</Button>
      {/if}
    {/snippet}
  </Banner>
{:else if own !== undefined}
  <Banner tone="info" testid="edit-status">
    {#snippet icon()}<FilePen />{/snippet}
    <strong>{t(own.open === 'yes' ? 'openHere' : 'openedHere')}</strong>
    {t(own.state === 'saving' ? 'storing' : own.saves > 0 ? 'stored' : 'eachSave')}
    {#snippet actions()}<Button data-testid="edit-done" onclick={done}>{t('done')}</Button>{/snippet}
  </Banner>
{/if}
