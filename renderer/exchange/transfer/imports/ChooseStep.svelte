<script lang="ts">
  /** Lists what can be imported, and opens the system's file or folder chooser. */
  import { getApp } from '../../../context/app.svelte.ts';
  import type { Picked } from '../../../context/overlays.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import { t } from './messages.ts';
  import { pickedIn } from './source.ts';

  let { onChoose }: { onChoose: (items: readonly Picked[]) => void } = $props();
  const { overlays } = getApp();
  const SOURCES = ['markdown', 'notion', 'evernote', 'joplin', 'keep', 'word', 'sheets', 'backup'] as const;
  let files = $state<HTMLInputElement>();
  let folder = $state<HTMLInputElement>();
  let isEmpty = $state(false);

  $effect(() => overlays.allowFileDrop());

  function choose({ currentTarget }: Event & { readonly currentTarget: HTMLInputElement }): void {
    const items = pickedIn([...(currentTarget.files ?? [])]);
    // Lets the user choose the same files again.
    currentTarget.value = '';
    isEmpty = items.length === 0;
    onChoose(items);
  }
</script>

<Dialog open title={t('title')} description={t('chooseHint')} testid="import-dialog" onClose={() => overlays.close()}>
  <input bind:this={files} type="file" multiple hidden data-testid="import-file" onchange={choose} />
  <input bind:this={folder} type="file" webkitdirectory hidden data-testid="import-folder" onchange={choose} />
  <dl data-testid="import-sources">
    {#each SOURCES as source (source)}
      <dt>{t('sourceName', { source })}</dt>
      <dd>{t('sourceFile', { source })}</dd>
    {/each}
  </dl>
  {#if isEmpty}<p role="alert">{t('empty')}</p>{/if}
  {#snippet footer()}
    <Button
      variant="ghost"
      data-testid="import-guide"
      onclick={() => overlays.showGuide({ page: 'docs/guide/moving-in.md' })}
    >
      {t('howToExport')}
    </Button>
    <Button data-testid="import-choose-folder" onclick={() => folder?.click()}>{t('chooseFolder')}</Button>
    <Button variant="primary" data-testid="import-choose" onclick={() => files?.click()}>{t('chooseFiles')}</Button>
  {/snippet}
</Dialog>

<style>
  dl {
    display: grid;
    grid-template-columns: fit-content(45%) minmax(0, 1fr);
    gap: var(--space-1) var(--space-4);
    font-size: var(--size-s);
  }
  dt {
    font-weight: var(--weight-medium);
  }
  dd {
    color: var(--text-muted);
  }
</style>
