<script lang="ts">
  /** Shows which devices hold the current version of a record, and how the others will receive it. */
  import { CircleHelp, HardDrive, HardDriveDownload, Hourglass, RefreshCw } from '@lucide/svelte';
  import { onDestroy, untrack } from 'svelte';
  import Avatar from '../../ui/people/Avatar.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import { formatDuration } from '../../ui/format/durations.ts';
  import { summaryText } from './copy-summary.ts';
  import { copyRows, copySummary, copyStateText, type CopyRow } from './copy-rows.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { lookUpCopies } from './copies-lookup.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import { readKey } from '../../../main/shared/reads.ts';
  import { t } from './messages.ts';

  interface Props {
    bucket: string;
    entryKey: string;
  }
  let { bucket, entryKey }: Props = $props();

  const app = getApp();
  const lookup = untrack(() =>
    lookUpCopies(
      {
        api: app.client,
        read: (name) => readKey(app.client, name),
        onEvent: (handler) => app.onEvent(handler),
        onReconnect: (handler) => app.onReconnect(handler),
      },
      { bucket, key: entryKey },
    ),
  );
  onDestroy(() => lookup.close());
  const rows = $derived(
    lookup.value === null ? [] : copyRows({ ...lookup.value, members: app.members, hints: app.status?.hints ?? {} }),
  );
  const nameOf = (member: string): string => (member === app.status?.memberId ? t('thisDevice') : app.nameOf(member));
  const icons = { held: HardDrive, older: HardDriveDownload, missing: Hourglass, unknown: CircleHelp };

  function about(row: CopyRow): string {
    const away =
      row.liveness === 'down' && row.lastHeardMs !== null
        ? t('offlineFor', { span: formatDuration(row.lastHeardMs) })
        : row.liveness === 'suspect'
          ? t('suspect')
          : '';
    return [row.isSelf ? t('thisDevice') : '', row.zone === null ? '' : t('zone', { zone: row.zone }), away]
      .filter((part) => part !== '')
      .join(' · ');
  }
</script>

<header>
  <h2>{t('copiesTitle')}</h2>
  <IconButton
    label={t('refresh')}
    disabled={lookup.isLoading}
    data-testid="copies-refresh"
    onclick={() => void lookup.refresh()}
  >
    <RefreshCw />
  </IconButton>
</header>
{#if lookup.value === null && lookup.error === null}
  <p class="quiet small-print inline-s"><Spinner /> {t('lookingUp')}</p>
{:else if lookup.value === null}
  <p class="quiet small-print inline-s" role="alert" data-testid="copies-error">
    {t('lookupFailed', { error: lookup.error ?? '' })}
  </p>
  <Button onclick={() => void lookup.refresh()}>{t('retry')}</Button>
{:else}
  <p class="sum" data-testid="copies-summary">{summaryText(copySummary(rows))}</p>
  {#if lookup.error !== null}
    <p class="quiet small-print inline-s" role="status">
      {t('lookupStale', { error: lookup.error })}
    </p>
  {/if}
  <ul>
    {#each rows as row (row.member)}
      {const Icon = $derived(icons[row.state])}
      <li data-state={row.state} data-member={row.member} data-testid="copy">
        <Avatar name={app.nameOf(row.member)} />
        <div>
          <p class="name">
            {app.nameOf(row.member)}{#if about(row) !== ''}<span class="about fine-print">{about(row)}</span>{/if}
          </p>
          <p class={['state', row.state]}>
            <Icon size={14} aria-hidden="true" /><span>{copyStateText(row, nameOf)}</span>
          </p>
        </div>
      </li>
    {/each}
  </ul>
  <p class="foot fine-print">
    {#if !app.isPhone}
      <a href={hrefOf({ screen: 'ring', bucket, key: entryKey })} data-testid="show-on-ring">
        {t('showOnRing')}
      </a>
    {/if}
  </p>
{/if}

<style>
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
  }
  h2 {
    font-size: var(--size-m);
  }
  .sum {
    padding: var(--space-1) 0 var(--space-2);
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
  }
  .quiet {
    padding: var(--space-2) 0;
  }
  li {
    display: flex;
    gap: var(--space-3);
    padding: var(--space-2) 0;
    border-top: 1px solid var(--line);
  }
  .name {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-2);
    align-items: baseline;
    font-weight: var(--weight-medium);
    line-height: var(--line-tight);
  }
  .about {
    font-weight: 400;
  }
  .state {
    display: flex;
    gap: var(--space-1);
    padding-top: 0.125rem;
    font-size: var(--size-xs);
    line-height: 1.4;
  }
  .state :global(svg) {
    flex: none;
    margin-top: 0.125rem;
  }
  .held {
    color: var(--ok);
  }
  .older,
  .missing {
    color: var(--warn);
  }
  .unknown {
    color: var(--text-muted);
  }
  .foot {
    padding-top: var(--space-2);
    border-top: 1px solid var(--line);
  }
</style>
