<script lang="ts">
  /** The settings for local copies: their limit, and the files and folders that this device keeps. */
  import { File, Folder } from '@lucide/svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { withoutKeyMarks } from '../../../main/shared/meaning/rows.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { formatSize } from '../../ui/format/size.ts';
  import { localFilesOf, movableOfPlace } from './local-files.svelte.ts';
  import { blockedText } from './state-text.ts';
  import { t } from './messages.ts';
  import { folderName } from '../../client/folder-names.ts';

  const GIGABYTE = 1_000_000_000;
  const id = $props.id();
  const local = localFilesOf(getApp());
  const { report } = $derived(local);
  const saved = $derived(report && Number((report.bytesMax / GIGABYTE).toFixed(2)));
  let gigabytes = $derived(saved);
  const bytesMax = $derived(Math.round((gigabytes ?? -1) * GIGABYTE));
  const canSave = $derived(gigabytes !== saved && bytesMax >= 0 && Number.isSafeInteger(bytesMax));

  async function onchange({ currentTarget: box }: { currentTarget: HTMLInputElement }): Promise<void> {
    await local.keepEverything(box.checked);
    box.checked = local.report?.keepsEverything ?? false;
  }

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    if (canSave) void local.limit(bytesMax);
  }
</script>

{#if report !== null}
  <section class="stack" aria-labelledby={id} data-testid="kept-files">
    <h2 {id}>{t('heading')}</h2>
    <p>{t('explanation')} {report.storesAllParts ? t('storesAll') : ''}</p>
    <div>
      <label class="inline">
        <input
          type="checkbox"
          role="switch"
          checked={report.keepsEverything}
          aria-describedby="{id}-everything"
          data-testid="keep-everything"
          {onchange}
        />
        <span>{t('everything')}</span>
      </label>
      <p class="fine-print" id="{id}-everything">{t('everythingHint')}</p>
    </div>
    <p data-testid="kept-usage">
      {t('usage', { kept: formatSize(report.keptBytes), other: formatSize(report.bytes - report.keptBytes) })}
      {report.waiting > 0 ? t('waiting', { count: report.waiting }) : ''}
    </p>
    {#if report.blockedBy !== null}<p class="blocked" role="status">{blockedText(report)}</p>{/if}
    <form {onsubmit}>
      <label for="{id}-limit">{t('limit')}</label>
      <input
        class="text-box"
        id="{id}-limit"
        type="number"
        min="0"
        step="any"
        bind:value={gigabytes}
        data-testid="local-limit"
      />
      <Button type="submit" disabled={!canSave} data-testid="local-limit-save">{t('saveLimit')}</Button>
    </form>
    {#if !report.keepsEverything && report.kept.length === 0}
      {#if !report.storesAllParts}<p>{t('nothingKept')}</p>{/if}
    {:else if !report.keepsEverything}
      <ul>
        {#each report.kept.map(movableOfPlace) as item (JSON.stringify(item))}
          {const name = $derived(
            visible(
              item.key === '' ? folderName(item.bucket) : `${folderName(item.bucket)}/${withoutKeyMarks(item.key)}`,
            ),
          )}
          {const Icon = $derived(item.isFolder ? Folder : File)}
          <li data-testid="kept-place">
            <Icon size={16} aria-hidden="true" /><span>{name}</span>
            <Button
              variant="ghost"
              aria-label={t('stopNamed', { name })}
              onclick={() => void local.keep([item], false)}
            >
              {t('stop')}
            </Button>
          </li>
        {/each}
      </ul>
    {/if}
  </section>
{/if}

<style>
  p {
    color: var(--text-muted);
  }
  .blocked {
    color: var(--warn);
  }
  form,
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-3);
  }
  label,
  span {
    flex: 1 1 10rem;
    overflow-wrap: anywhere;
  }
  [role='switch'] {
    flex: none;
    width: 1rem;
    height: 1rem;
  }
  form input {
    width: 6rem;
    color: var(--text);
  }
  li {
    padding: var(--space-1) 0;
    border-bottom: 1px solid var(--line);
  }
</style>
