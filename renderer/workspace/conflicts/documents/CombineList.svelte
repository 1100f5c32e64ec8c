<script lang="ts">
  /** The changes to copy into the opened version, as a checklist. */
  import { Copy, Download, ExternalLink, Upload } from '@lucide/svelte';
  import { onMount } from 'svelte';
  import { isSameKey } from '../../../../main/shared/same-key.ts';
  import { isChange } from '../../../client/client.ts';
  import { formatTimestamp } from '../../../client/timestamps.ts';
  import { writerOfSibling, writerShort } from '../../../client/writer.ts';
  import OpenVersion from '../../../content/files/editing/OpenVersion.svelte';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import { copyAndNotify } from '../../../ui/feedback/notices.ts';
  import { oneAtATime } from '../../../ui/one-at-a-time.ts';
  import { getMerge } from '../merge.svelte.ts';
  import { t as mergeText } from '../messages.ts';
  import ChangeList from './ChangeList.svelte';
  import { changeId, isMadeIn } from './changes.ts';
  import { getCombine, type Checklist } from './combine.svelte.ts';
  import { extensionOf } from './versions.ts';
  import { t } from './messages.ts';

  let { checklist }: { checklist: Checklist } = $props();
  const app = getApp();
  const merge = getMerge();
  const combine = getCombine();
  const uid = $props.id();

  const { name } = merge;
  const { reopen, upload } = combine;
  const isDesktop = app.desktop.isAvailable;
  const { changes, caveats, opened, shown } = $derived(checklist);
  const others = $derived(shown.filter(({ deleted, value }) => !deleted && value !== opened.column.value));
  const disabled = $derived(merge.phase !== 'merging');
  let picker = $state<HTMLInputElement>();
  let heading = $state<HTMLElement>();

  const refresh = oneAtATime(() => combine.refresh());
  onMount(() => heading?.focus());
  onMount(() => app.onEvent((event) => void (isChange(event) && isSameKey(event, name) && refresh())));

  function onPicked({ currentTarget: input }: { currentTarget: HTMLInputElement }): void {
    const file = input.files?.[0];
    input.value = '';
    if (file !== undefined) void upload.run(file);
  }
</script>

<div class="stack one-column" data-testid="combine">
  <div>
    <h2 tabindex="-1" bind:this={heading}>{t('combineTitle')}</h2>
    <p class="small-print">
      {changes.every(({ question }) => question !== undefined)
        ? t('nothingToCopy')
        : t(isDesktop ? 'stepsOpen' : 'stepsDownload')}
      {#if changes.some(({ kind }) => kind === 'row-added' || kind === 'column-added')}{t('insertFirst')}{/if}
    </p>
  </div>
  <div class="file inline-s outlined">
    <p>
      <strong>{t('versionBy', { label: opened.label })}</strong>
      <span class="small-print" role="status" data-testid="combine-status">
        {combine.savedAt === undefined
          ? t('notSaved')
          : t('savedAt', { time: formatTimestamp(combine.savedAt, app.clock.nowMs) })}
      </span>
    </p>
    <Button {disabled} busy={reopen.isBusy} onclick={() => void reopen.run()}>
      {#if isDesktop}<ExternalLink aria-hidden="true" />{:else}<Download aria-hidden="true" />{/if}
      {t(isDesktop ? 'openAgain' : 'downloadAgain')}
    </Button>
    {#if !isDesktop}
      <Button {disabled} busy={upload.isBusy} onclick={() => picker?.click()}>
        <Upload aria-hidden="true" />{t('upload')}
      </Button>
      <input type="file" hidden accept={extensionOf(name.key)} bind:this={picker} onchange={onPicked} />
    {/if}
  </div>
  {#if changes.length > 0}
    <ChangeList {changes}>
      {#snippet lead(change, place)}
        {const id = $derived(changeId(change, opened))}
        <label>
          <input
            type="checkbox"
            aria-labelledby={place}
            {disabled}
            checked={combine.ticks.has(id)}
            onchange={({ currentTarget }) => combine.tick(id, currentTarget.checked)}
          />
        </label>
      {/snippet}
      {#snippet trail(edit, place)}
        <span class="copy">
          {#if edit.clipboard !== '' && !isMadeIn(edit, opened)}
            <IconButton
              label={mergeText('copy')}
              aria-describedby={place}
              onclick={() => void copyAndNotify(edit.clipboard, mergeText('copied'), mergeText('copyFailed'))}
            >
              <Copy aria-hidden="true" />
            </IconButton>
          {/if}
        </span>
      {/snippet}
    </ChangeList>
  {/if}
  <p class="small-print">{caveats.join(' ')} {t('checkOthers')}</p>
  {#each others as version, index (version.dot)}
    <div class="file inline-s outlined">
      <p id="{uid}-{index}">{t('versionBy', { label: writerShort(writerOfSibling(version)) })}</p>
      <OpenVersion {name} {version} describedBy="{uid}-{index}" />
    </div>
  {/each}
</div>

<style>
  h2 {
    margin-block: var(--space-4) var(--space-1);
    outline: none;
    box-shadow: none;
    font-size: var(--size-m);
  }
  .file {
    flex-wrap: wrap;
    padding: var(--space-2) var(--space-3);
    font-size: var(--size-s);
  }
  .file p {
    display: grid;
    flex: 1 1 12rem;
    overflow-wrap: anywhere;
  }
  label,
  .copy {
    display: grid;
    place-content: center;
    height: 1.5rem;
  }
  .copy {
    width: var(--control-height);
  }
</style>
