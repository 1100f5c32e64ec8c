<script lang="ts">
  /** Asks whether dropped archives or Word documents are imported or stored unchanged. */
  import { getApp } from '../../../context/app.svelte.ts';
  import type { Picked } from '../../../context/overlays.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import { titleForAddedFile } from '../../../content/files/file-title.ts';
  import { getUploads, type Place } from '../../../content/files/uploads.svelte.ts';
  import { t } from './messages.ts';
  import SourceLine from './SourceLine.svelte';
  import { visibleFolder } from '../../../client/folder-names.ts';

  let { items, place, onImport }: { items: readonly Picked[]; place: Place; onImport: () => void } = $props();
  const { overlays } = getApp();
  const uploads = getUploads();
  const isWord = $derived(items.every(({ name }) => /\.docx$/i.test(name)));

  $effect(() => overlays.allowFileDrop());

  function keep(): void {
    uploads.add(
      place,
      items.flatMap(({ file }) => (file === undefined ? [] : [{ file, path: titleForAddedFile(file) }])),
    );
    overlays.close();
  }
</script>

<Dialog open title={t('askTitle')} testid="import-dialog" onClose={() => overlays.close()}>
  <SourceLine {items} />
  <div class="stack-s" id="import-question">
    <p>{t(isWord ? 'askWord' : 'askArchive')}</p>
    <p>{t('askKeep', { folder: visibleFolder(place.bucket) })}</p>
  </div>
  {#snippet footer()}
    <Button data-testid="import-keep" onclick={keep}>{t('keepFiles', { count: items.length })}</Button>
    <Button variant="primary" aria-describedby="import-question" data-testid="import-content" onclick={onImport}>
      {t('importContent')}
    </Button>
  {/snippet}
</Dialog>
