<script lang="ts">
  /** Takes a chosen, dropped or pasted file and stores it beside the record. */
  import { Paperclip } from '@lucide/svelte';
  import type { KeyName } from '../../../../main/contract/index.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { getUploads } from '../../files/uploads.svelte.ts';
  import { attachOne } from './attach-one.ts';
  import { t } from './messages.ts';

  interface Props {
    record: KeyName;
    /** Returns false if the picker has been closed. */
    onStored: (written: string) => boolean;
  }
  let { record, onStored }: Props = $props();

  const ports = { client: getApp().client, uploads: getUploads(), notify };
  let input = $state<HTMLInputElement>();
  const storing = action((files: readonly File[]) => attachOne(ports, record, files, onStored));
  const sending = $derived(storing.running?.[0][0]?.name);

  async function take(event: Event, list: FileList | null | undefined): Promise<void> {
    const files = [...(list ?? [])];
    if (files.length === 0) return;
    event.preventDefault();
    if ((await storing.run(files)) && input) input.value = '';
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
    {@attach (button) => button.focus({ preventScroll: true })}
  >
    <Paperclip aria-hidden="true" />{t('chooseFile')}
  </Button>
  <p class="small-print" role="status">
    {sending === undefined ? t('dropFile') : t('attaching', { name: visible(sending) })}
  </p>
  <input bind:this={input} type="file" hidden onchange={(event) => void take(event, event.currentTarget.files)} />
</div>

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
</style>
