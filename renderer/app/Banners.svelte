<script lang="ts">
  /** The states that demand action now, and a join that waits. All others belong to the status indicator. */
  import { ArchiveRestore, DoorOpen, X } from '@lucide/svelte';
  import { getClosedEntries } from '../workspace/editor/saving/closed-entries.ts';
  import Banner from '../ui/feedback/Banner.svelte';
  import Button from '../ui/controls/Button.svelte';
  import IconButton from '../ui/controls/IconButton.svelte';
  import { translated } from '../../main/shared/phrases.ts';
  import { visibleTitle } from '../../main/shared/meaning/rows.ts';
  import { visible } from '../../main/shared/visible.ts';
  import { writerOfMember, writerText } from '../client/writer.ts';
  import { failureText } from '../client/error-text.ts';
  import { perTeam } from '../client/preconnect.ts';
  import { getApp } from '../context/app.svelte.ts';
  import { getUnsavedDrafts } from '../workspace/editor/drafts/unsaved-drafts.svelte.ts';
  import { getPairingHost } from '../manage/team/pairing-host.svelte.ts';
  import { getFirstSync } from '../manage/team/first-sync.svelte.ts';
  import { t } from './messages.ts';
  import { folderName } from '../client/folder-names.ts';
  import { windowStorage } from '../client/window-storage.ts';

  const app = getApp();
  const firstSync = getFirstSync();
  const pairingHost = getPairingHost();
  const leftDrafts = getUnsavedDrafts();
  const closedEntries = getClosedEntries();
  const hasDataFolder = $derived(!app.isPhone && Boolean(app.status?.team));
  /** Prefix of the localStorage keys that mark an archived store's banner as dismissed. */
  const DISMISSED_ARCHIVE = `${perTeam('ringleaf.set-aside-left')}:`;
  let dismissedArchives = $state.raw<readonly string[]>([]);
  const archive = $derived(
    app.status?.setAside?.find(
      ({ folder }) => !dismissedArchives.includes(folder) && windowStorage.getItem(DISMISSED_ARCHIVE + folder) === null,
    ),
  );

  function dismissArchive(folder: string): void {
    dismissedArchives = [...dismissedArchives, folder];
    windowStorage.setItem(DISMISSED_ARCHIVE + folder, 'yes');
  }
  /** Excludes the open note, which shows its own banner. */
  const unsaved = $derived(
    [...leftDrafts.all, ...(app.isReader ? closedEntries.names : [])].filter(
      ({ bucket, key }) =>
        app.router.route.screen !== 'keys' ||
        app.router.route.bucket !== bucket ||
        (app.router.route.key ?? '') !== key,
    ),
  );
  const firstUnsaved = $derived(unsaved[0]);
  const warnings = $derived(
    app.status?.warningPhrases?.map((phrase) => visible(translated(phrase))) ?? app.status?.warnings ?? [],
  );
  const keptCount = $derived(app.status?.teamAccess.kept ?? 0);
  const asking = $derived(pairingHost.info.asking);
</script>

{#snippet openSpace()}
  {#if !app.isPhone}
    <Button data-testid="show-space" onclick={() => app.router.go({ screen: 'space' })}>{t('freeSpace')}</Button>
  {/if}
{/snippet}

{#if app.connection !== 'open'}
  <Banner tone="danger" testid="engine-lost">
    <strong>{app.connectionLostText}</strong>
    {app.isPhone ? t('lostOnPhone') : t(app.desktop.isAvailable ? 'lostOnComputer' : 'lostInBrowser')}
    {#snippet actions()}<Button onclick={() => app.client.retryNow()}>{t('tryNow')}</Button>{/snippet}
  </Banner>
{:else if app.error !== null}
  <Banner tone="warn" testid="trouble">{app.error}</Banner>
{/if}
{#if asking !== null && app.isAdmin && app.router.route.screen !== 'team'}
  <Banner tone="info" testid="asks-in">
    {#snippet icon()}<DoorOpen />{/snippet}
    <strong>{t('wantsToJoin', { person: writerText(writerOfMember(asking)) })}</strong>
    {#snippet actions()}
      <Button data-testid="asks-in-look" onclick={() => app.router.go({ screen: 'team' })}>
        {t('compareWords')}
      </Button>
    {/snippet}
  </Banner>
{/if}
{#if app.status?.disk.readOnly}
  <Banner tone="danger" testid="read-only" actions={openSpace}>
    {t('readOnly', { reason: failureText(app.status.disk.readOnly) })}
  </Banner>
{/if}
{#if (app.status?.teamAccess.enabled === true || app.isReader) && !app.isRemoved}
  {#await import('../status/access/ReaderBanner.svelte') then { default: ReaderBanner }}
    <ReaderBanner {archive} />
  {/await}
{/if}
{#if keptCount > 0 && !app.isPhone}
  {#await import('../exchange/transfer/kept/KeptBanner.svelte') then { default: KeptBanner }}
    <KeptBanner count={keptCount} />
  {/await}
{/if}
{#if app.status?.quarantine}
  <Banner tone="danger" testid="quarantine">{app.status.quarantine}</Banner>
{/if}
{#if firstUnsaved !== undefined}
  <Banner tone="warn" testid="left-drafts">
    <strong>
      {t(app.isReader ? 'readerDrafts' : 'unsavedDrafts', {
        title: visibleTitle(firstUnsaved.key || folderName(firstUnsaved.bucket)),
        others: unsaved.length - 1,
      })}
    </strong>
    {#snippet actions()}
      <Button data-testid="left-drafts-open" onclick={() => app.router.go({ screen: 'keys', ...firstUnsaved })}>
        {t('openDraft')}
      </Button>
    {/snippet}
  </Banner>
{/if}
{#if archive !== undefined && !app.isReader && !firstSync.isShown}
  <Banner tone="warn" testid="set-aside">
    {#snippet icon()}<ArchiveRestore />{/snippet}
    <strong>{archive.team === null ? t('archived') : t('archivedOfTeam', { team: archive.team })}</strong>
    {app.status?.team === null ? t('archivedWithoutTeam') : t('archivedHint')}
    {#snippet actions()}
      {#if app.status?.team !== null}
        <Button data-testid="set-aside-look" onclick={() => app.overlays.showBackup(archive)}>
          {t('restoreArchived')}
        </Button>
        <IconButton label={t('dismissArchived')} onclick={() => dismissArchive(archive.folder)}><X /></IconButton>
      {/if}
    {/snippet}
  </Banner>
{/if}
{#if firstSync.isInBackground}
  {#await import('../manage/team/AwaitedDevices.svelte') then { default: AwaitedDevices }}<AwaitedDevices />{/await}
{/if}
{#if hasDataFolder}
  {#await import('./DiskBanners.svelte') then { default: DiskBanners }}<DiskBanners />{/await}
{/if}
{#each warnings as warning, index (index)}
  {const isAboutSpace = $derived(app.status?.disk.low?.includes(app.status.warnings[index] ?? ''))}
  {const isAboutBackups = $derived(app.status?.warnings[index] === visible(app.status?.backup?.warning ?? ''))}
  {#if !isAboutBackups}
    <Banner tone="warn" testid="warning" {...isAboutSpace && { actions: openSpace }}>
      {warning}
    </Banner>
  {/if}
{/each}
