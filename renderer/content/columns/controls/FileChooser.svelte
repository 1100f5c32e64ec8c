<script lang="ts">
  /** Takes chosen, dropped or pasted files and stores them beside the record. It lists those of a cell of several. */
  import { Paperclip, X } from '@lucide/svelte';
  import type { KeyName } from '../../../../main/contract/index.ts';
  import { linkedFileName } from '../../../../main/shared/fields/kinds/file.ts';
  import { linksIn } from '../../../../main/shared/links/field-links.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { getUploads } from '../../files/uploads.svelte.ts';
  import FileValue from '../values/FileValue.svelte';
  import { attachToCell } from './cell-files.ts';
  import { t } from './messages.ts';

  interface Props {
    record: KeyName;
    /** The cell's links, and any text between them. */
    entries: readonly string[];
    isMultiple: boolean;
    isUploading: boolean;
    /** Returns false if the picker has been closed. */
    onStored: (link: string) => boolean;
    /** Called after the last file of a choice, if any was stored. */
    onDone: () => void;
    onRemove: (entry: string) => void;
  }
  let { record, entries, isMultiple, isUploading = $bindable(), onStored, onDone, onRemove }: Props = $props();

  const ports = { client: getApp().client, uploads: getUploads(), notify };
  let input = $state<HTMLInputElement>();
  let button: HTMLElement | undefined;
  let storedCount = $state(0);
  const storing = action(async (files: readonly File[]) => {
    [storedCount, isUploading] = [0, true];
    await attachToCell(ports, { record, isMultiple, put }, files).finally(() => (isUploading = false));
    if (storedCount > 0) onDone();
  });
  const sending = $derived(storing.running?.[0][storedCount]?.name);

  function put(link: string): boolean {
    storedCount += 1;
    return onStored(link);
  }

  async function take(event: Event, list: FileList | null | undefined): Promise<void> {
    const files = [...(list ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    if ((await storing.run(files)) && input) input.value = '';
  }

  function remove(entry: string): void {
    button?.focus();
    onRemove(entry);
  }
</script>

<!-- The button is the keyboard's way to add a file. -->
<!-- svelte-ignore a11y_no_static_element_interactions -->
<div
  class="stack-s"
  data-testid="picker-drop"
  ondragover={(event) => event.preventDefault()}
  ondrop={(event) => void take(event, event.dataTransfer?.files)}
  onpaste={(event) => void take(event, event.clipboardData?.files)}
>
  <Button
    data-testid="picker-file"
    onclick={() => input?.click()}
    {@attach (element) => (button = element).focus({ preventScroll: true })}
  >
    <Paperclip aria-hidden="true" />{t(isMultiple ? 'addFiles' : entries.length > 0 ? 'replaceFile' : 'chooseFile')}
  </Button>
  <p class="small-print" role="status">
    {sending === undefined ? t(isMultiple ? 'dropFiles' : 'dropFile') : t('attaching', { name: visible(sending) })}
  </p>
  <input
    bind:this={input}
    type="file"
    multiple={isMultiple}
    hidden
    onchange={(event) => void take(event, event.currentTarget.files)}
  />
</div>
{#if isMultiple && entries.length > 0}
  <ul>
    {#each entries as entry, at (at)}
      {const file = $derived(linksIn(entry)[0])}
      {const name = $derived(visible(file === undefined ? entry : linkedFileName(file)))}
      <li data-testid="picker-entry">
        <span class="truncate">
          {#if file}<FileValue {file} />{:else}{name}{/if}
        </span>
        <IconButton label={t('removeFile', { name })} onclick={() => remove(entry)}><X /></IconButton>
      </li>
    {/each}
  </ul>
{/if}

<style>
  div {
    justify-items: center;
    padding: var(--space-4) var(--space-2);
    border: 1px dashed var(--line-strong);
    border-radius: var(--radius-m);
  }
  p {
    text-align: center;
    overflow-wrap: anywhere;
  }
  ul {
    margin-top: var(--space-2);
    overflow-y: auto;
  }
  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2);
    padding: 2px 2px 2px var(--space-2);
  }
</style>
