<script lang="ts">
  import { GitMerge } from '@lucide/svelte';
  import type { Snippet } from 'svelte';
  import { languageOf } from '../../../main/shared/content-type.ts';
  import { plainFileName } from '../../../main/shared/meaning/rows.ts';
  import { keyId } from '../../../main/shared/same-key.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Message from '../../ui/Message.svelte';
  import CharsetSelect from '../../client/CharsetSelect.svelte';
  import { fromBase64 } from '../../client/base64.ts';
  import { authorName, writerName, writerOfMember, writerOfSibling } from '../../client/writer.ts';
  import { displayMessageOf } from '../../client/client.ts';
  import { holdsNotes } from './entry/editable-siblings.ts';
  import type { Entry } from './entry/entry.svelte.ts';
  import { offerUndo } from './drafts/undo-discard.ts';
  import { notify } from '../../ui/feedback/notices.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import TitleQuestion from './title/TitleQuestion.svelte';
  import { t } from './messages.ts';

  interface Props {
    entry: Entry;
  }
  let { entry }: Props = $props();

  const app = getApp();
  const other = $derived(entry.remoteVersion?.siblings.at(-1));
  const isDeleted = $derived(entry.remoteVersion?.siblings.every(({ deleted }) => deleted) === true);
  const conflictText = $derived.by(() => {
    const { disputed, declared } = entry;
    const count = entry.read?.siblings.length ?? 0;
    if (app.isReader) return t.rich('inConflictReader', { count });
    if (entry.editsSibling) return otherVersionsText();
    // Only a record's page declares columns.
    if (disputed === undefined || declared === undefined) return t.rich('inConflict', { count });
    if (disputed.length === 0) return t.rich('editableConflict', { count });
    const labels = disputed.map((field) => visible(declared.get(field)?.spec.label ?? field));
    return t.rich('fieldsInConflict', { fields: labels.join(', ') });
  });

  /** Stays true after the conflict has ended, so that the merge can be undone and a typed choice is not lost. */
  let hadNoteConflict = $state(false);
  $effect.pre(() => {
    if (entry.inConflict && entry.versions !== null && holdsNotes(entry.versions)) hadNoteConflict = true;
  });

  /** Edits that were unsaved when this device became a reader. */
  const isStranded = $derived(app.isReader && (entry.dirty || entry.invalidInputs.length > 0));
  const EXTENSIONS = { markdown: '.md', json: '.json', text: '.txt' } as const;
  const draftName = $derived.by(() => {
    const title = plainFileName(entry.key);
    if (entry.invalidInputs.length > 0) return title + EXTENSIONS.text;
    return /\.\w+$/.test(title) ? title : title + EXTENSIONS[languageOf(entry.contentType)];
  });

  function otherVersionsText(): ReturnType<typeof t.rich> {
    const others = (entry.read?.siblings ?? []).filter(({ dot }) => dot !== entry.current?.dot);
    // The device that wrote an automatic merge is not its author.
    const authored = others.filter(({ origin }) => origin !== 'merged');
    if (authored.length === 0) return t.rich('conflictWithMerge');
    const writers = [...new Set(authored.map((version) => authorName(version, entry.read?.siblings)))].join(', ');
    return t.rich(others.every(({ deleted }) => deleted) ? 'conflictWithDeletion' : 'conflictWith', { writers });
  }

  /** The text, followed by a line for each form input that is not a valid value. */
  function draftText(): string {
    return [entry.text, ...entry.invalidInputs.map(({ field, typed }) => `${field}: ${typed}`)].join('\n\n');
  }

  function choose(charset: string): void {
    entry.chooseCharset(charset).catch((error: unknown) => notify('error', displayMessageOf(error)));
  }
</script>

{#snippet conflictBanner(progress?: Snippet, button?: Snippet)}
  {#if entry.inConflict && !isDeleted}
    <div class="conflict">
      <Banner tone="conflict" testid="conflict-banner">
        {#snippet icon()}<GitMerge />{/snippet}
        <Message parts={conflictText} />
        {@render progress?.()}
        {#snippet actions()}
          <a
            class={{ primary: button === undefined }}
            href={hrefOf({ screen: 'merge', bucket: entry.bucket, key: entry.key })}
            data-testid="open-conflict"
          >
            {t(app.isReader || button !== undefined ? 'showVersions' : 'merge')}
          </a>
          {@render button?.()}
        {/snippet}
      </Banner>
    </div>
  {/if}
{/snippet}

{#if entry.readAs !== null}
  <Banner tone="info" testid="read-as">
    {t(entry.readAs.isGuess ? 'charsetGuessed' : 'charsetDeclared', { charset: entry.readAs.charset })}
    {#if !app.isReader}{t('savedAsUtf8')}{/if}
    {#snippet actions()}
      {#if entry.current?.encoding === 'base64' && !entry.dirty && !app.isReader}
        <!-- The tables of the code pages are large, and few files need them. -->
        {#await import('../../client/charsets.ts') then { charsetChoices }}
          {const choices = $derived(charsetChoices(fromBase64(entry.current.value ?? '')))}
          {#if choices.length > 0}
            <CharsetSelect {choices} chosen={entry.readAs?.charset ?? ''} onChoose={choose} />
          {/if}
        {/await}
      {/if}
    {/snippet}
  </Banner>
{/if}
{#if hadNoteConflict}
  {#await import('./conflict/ConflictInPlace.svelte')}
    {@render conflictBanner()}
  {:then { default: ConflictInPlace }}
    {#key `${keyId(entry)} ${app.isReader}`}<ConflictInPlace {entry} banner={conflictBanner} />{/key}
  {:catch}
    {@render conflictBanner()}
  {/await}
{:else}
  {@render conflictBanner()}
{/if}
{#if entry.read?.otherTitle !== undefined && !app.isReader}<TitleQuestion {entry} other={entry.read.otherTitle} />{/if}
{#if isStranded}
  {#await import('../../status/access/UnsavedText.svelte') then { default: UnsavedText }}
    <UnsavedText name={draftName} text={draftText} onDiscard={() => offerUndo(app, entry.discardDraft())} />
  {/await}
{:else if entry.saveError !== null}
  <Banner tone="danger" testid="save-error">
    <strong>{t('notSaved')}</strong>
    {entry.saveError}
    {entry.draft.isOutOfSpace ? t('draftOutOfSpace') : t('draftStored')}
    {#snippet actions()}<Button onclick={() => void entry.save()}>{t('retry')}</Button>{/snippet}
  </Banner>
{/if}
{#if entry.needsDecision && !isStranded}
  <Banner tone="warn" testid="changed-elsewhere">
    <strong>
      {other === undefined
        ? t('changedByUnknown')
        : t(other.deleted ? 'deletedRemotely' : 'changedRemotely', {
            writer: writerName(writerOfSibling(other), app.self === null ? [] : [writerOfMember(app.self)]),
          })}
    </strong>
    {entry.dirty ? t('bothChanged') : t('showingOlderVersion')}
    {#snippet actions()}
      {#if entry.dirty}<Button data-testid="keep-mine" onclick={() => entry.keepMine()}>{t('keepMine')}</Button>{/if}
      <Button data-testid="take-theirs" onclick={() => offerUndo(app, entry.takeRemote())}>
        {entry.dirty ? t('takeRemote') : t('showRemote')}
      </Button>
    {/snippet}
  </Banner>
{:else if entry.draftRestored && !app.isReader}
  <Banner tone="info" testid="draft-restored">
    {t('draftRestored')}
    {#snippet actions()}
      <Button data-testid="save-draft" onclick={() => void entry.save()}>{t('saveDraft')}</Button>
      <Button data-testid="discard-draft" onclick={() => offerUndo(app, entry.discardDraft())}>
        {t('discardDraft')}
      </Button>
    {/snippet}
  </Banner>
{/if}

<style>
  .conflict > :global(.banner) {
    flex-wrap: wrap;
  }
  .conflict > :global(.banner > div.text) {
    flex-basis: 14rem;
  }
  .conflict > :global(.banner > div.actions) {
    margin-inline-start: auto;
  }
  a,
  .conflict :global(button) {
    padding: var(--space-1) var(--space-3);
    border: 0;
    border-radius: var(--radius-m);
    color: var(--conflict);
    font-weight: var(--weight-medium);
    text-decoration: none;
    cursor: pointer;
  }
  a:not(.primary):hover {
    text-decoration: underline;
  }
  a.primary,
  .conflict :global(button) {
    background: var(--conflict);
    color: var(--bg);
  }
</style>
