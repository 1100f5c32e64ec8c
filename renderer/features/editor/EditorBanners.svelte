<script lang="ts">
  import { GitMerge, HardDrive } from '@lucide/svelte';
  import Banner from '../../ui/Banner.svelte';
  import Button from '../../ui/Button.svelte';
  import CharsetSelect from '../../client/CharsetSelect.svelte';
  import { fromBase64 } from '../../client/base64.ts';
  import { writerOf, writerWords } from '../../client/writer.ts';
  import { messageOf } from '../../client/client.ts';
  import type { Entry } from './entry.svelte.ts';
  import { giveUp } from './discard.ts';
  import { notify } from '../../ui/notices.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import { charsetChoices } from '../../client/charsets.ts';
  import { getOfflineDevices } from '../copies/offline-devices.svelte.ts';

  interface Props {
    entry: Entry;
  }
  let { entry }: Props = $props();
  const offlineDevices = getOfflineDevices();
  const other = $derived(entry.elsewhere?.siblings.at(-1));
  const charsets = $derived(
    entry.readAs !== null && entry.current?.encoding === 'base64'
      ? charsetChoices(fromBase64(entry.current.value ?? ''))
      : [],
  );

  function choose(charset: string): void {
    entry.chooseCharset(charset).catch((error: unknown) => notify('error', messageOf(error)));
  }
</script>

{#if entry.readAs !== null}
  <Banner tone="info" testid="read-as">
    {entry.readAs.isGuess ? 'This was read as' : 'This is'}
    {entry.readAs.charset}{entry.readAs.isGuess ? ', which is a guess' : ''}. {entry.readAs.value.includes('\uFFFD')
      ? 'What could not be read is shown as \uFFFD. '
      : ''}Once you change and save it, it is UTF-8.
    {#snippet actions()}
      {#if charsets.length > 0 && !entry.dirty}<CharsetSelect
          choices={charsets}
          chosen={entry.readAs?.charset ?? ''}
          onChoose={choose}
        />{/if}
    {/snippet}
  </Banner>
{/if}
<!-- Who is away is said once, below the folder. -->
{#if entry.isMaybeOld && offlineDevices.mayHaveNewer.length === 0}
  <Banner tone="info" testid="maybe-stale">
    <strong>This may be an older version.</strong> Too few of the devices that keep it can be asked. You can go on writing:
    nothing that others wrote is lost.
  </Banner>
{/if}
{#if entry.inConflict}
  <Banner tone="conflict" testid="conflict-banner">
    {#snippet icon()}<GitMerge />{/snippet}
    <strong>{entry.read?.siblings.length} versions were written at the same time.</strong> All are kept; merge them to
    go on writing.
    {#snippet actions()}
      <a href={hrefOf({ screen: 'merge', bucket: entry.bucket, key: entry.key })} data-testid="open-conflict">Merge</a>
    {/snippet}
  </Banner>
{/if}
{#if entry.saveError !== null}
  <Banner tone="danger" testid="save-error">
    <strong>Not saved.</strong>
    {entry.saveError}
    {entry.draft.isBehind
      ? 'There is no room for a draft either: leave this window open, or copy your text. Saving is tried again.'
      : 'Your text is kept on this device as a draft, and saving is tried again.'}
    {#snippet actions()}<Button onclick={() => void entry.save()}>Try now</Button>{/snippet}
  </Banner>
{/if}
{#if entry.saved.kind === 'here'}
  <Banner tone="warn" testid="here-only">
    {#snippet icon()}<HardDrive />{/snippet}
    <strong>Saved on this device only.</strong> The others get their copies by themselves once they can be reached.
  </Banner>
{/if}
{#if entry.elsewhere !== null}
  <Banner tone="warn" testid="changed-elsewhere">
    <strong>
      {other === undefined ? 'Somebody' : writerWords(writerOf(other))}
      {other?.deleted ? 'deleted this' : 'changed this'} elsewhere.
    </strong>
    {entry.dirty
      ? 'You both changed the same place. Keep yours, and both versions wait to be merged.'
      : 'What you see is the version before.'}
    {#snippet actions()}
      {#if entry.dirty}<Button data-testid="keep-mine" onclick={() => entry.keepMine()}>Keep mine</Button>{/if}
      <Button data-testid="take-theirs" onclick={() => giveUp(entry, 'takeElsewhere')}>
        {entry.dirty ? 'Drop mine, show theirs' : 'Show it'}
      </Button>
    {/snippet}
  </Banner>
{:else if entry.draftRestored}
  <Banner tone="info" testid="draft-restored">
    This is your unsaved draft. It is saved once you go on writing.
    {#snippet actions()}
      <Button data-testid="save-draft" onclick={() => void entry.save()}>Save it</Button>
      <Button data-testid="discard-draft" onclick={() => giveUp(entry, 'discardDraft')}>Discard it</Button>
    {/snippet}
  </Banner>
{/if}

<style>
  a {
    padding: var(--space-1) var(--space-3);
    border-radius: var(--radius-m);
    background: var(--conflict);
    color: var(--bg);
    font-weight: var(--weight-medium);
    text-decoration: none;
  }
</style>
