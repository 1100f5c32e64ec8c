<script lang="ts">
  /** Asks for a token's name and scope, then shows the token once: alone, or in an assistant's configuration. */
  import { SvelteSet } from 'svelte/reactivity';
  import { action } from '../../../client/action.svelte.ts';
  import { folderName } from '../../../client/folder-names.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import Field from '../../../ui/controls/Field.svelte';
  import { copyAndNotify } from '../../../ui/feedback/notices.ts';
  import SelectField from '../../../ui/controls/SelectField.svelte';
  import { preventDefault } from '../../../ui/prevent-default.ts';
  import { assistantConfig, type AssistantAccess } from './assistant-config.ts';
  import { t } from './messages.ts';

  interface Props {
    onCreated: () => void;
    onClose: () => void;
  }
  let { onCreated, onClose }: Props = $props();

  const app = getApp();
  const formId = $props.id();
  const chosen = new SvelteSet<string>();
  let name = $state('');
  let mayWrite = $state(false);
  let access = $state.raw<AssistantAccess>();
  let format = $state<'mcpServers' | 'servers' | 'token'>('mcpServers');
  const buckets = $derived(app.buckets?.filter((bucket) => chosen.has(bucket)) ?? []);
  const text = $derived(access && (format === 'token' ? access.token : assistantConfig(format, access)));
  const address = $derived(app.status?.access.http?.address);

  const create = action(async () => {
    const scope = { buckets, write: mayWrite && !app.isReader };
    // The token is created last, so that no later failure can lose it.
    const commandLine = await app.client.commandLine({});
    const { token } = await app.client.createToken({ name: name.trim(), ...scope });
    access = { ...commandLine, ...scope, token };
    onCreated();
  });
</script>

<Dialog
  open
  title={t(text === undefined ? 'newTitle' : 'readyTitle')}
  step={text === undefined ? 'scope' : 'ready'}
  testid="token-dialog"
  onClose={() => !create.isBusy && onClose()}
>
  {#if text === undefined}
    <form id={formId} class="stack" onsubmit={preventDefault(() => create.run())}>
      <Field label={t('name')} hint={t('nameHint')} bind:value={name} data-testid="token-name" />
      <fieldset>
        <legend class="form-label">{t('folders')}</legend>
        <div class="folders outlined">
          {#each app.buckets ?? [] as bucket (bucket)}
            <label class="inline-s">
              <input
                type="checkbox"
                checked={chosen.has(bucket)}
                onchange={() => chosen.delete(bucket) || chosen.add(bucket)}
              />{folderName(bucket)}
            </label>
          {:else}
            <p class="small-print">{t('noFolders')}</p>
          {/each}
        </div>
      </fieldset>
      {#if !app.isReader}
        <label class="inline-s">
          <input type="checkbox" bind:checked={mayWrite} data-testid="token-write" />{t('mayWrite')}
        </label>
      {/if}
      <p class="small-print">{t('provider')}</p>
      <ErrorText error={create.error} />
    </form>
  {:else}
    <p>{t('shownOnce')}</p>
    <SelectField label={t('format')} bind:value={format} data-autofocus data-testid="token-format">
      <option value="mcpServers">{t('forAssistants')}</option>
      <option value="servers">{t('forVsCode')}</option>
      <option value="token">{t('forScripts')}</option>
    </SelectField>
    <textarea
      class="text-box"
      readonly
      rows={format === 'token' ? 3 : 9}
      value={text}
      aria-label={t('textToCopy')}
      data-testid="token-text"
    ></textarea>
    <p class="small-print">
      {#if format !== 'token'}
        {t(format === 'servers' ? 'pasteVsCode' : 'paste')}
      {:else if address === undefined}
        {t('noHttp')}
      {:else}
        {t('sendTo', { address })}
      {/if}
    </p>
  {/if}
  {#snippet footer()}
    <Button disabled={create.isBusy} onclick={onClose}>{t(text === undefined ? 'cancel' : 'done')}</Button>
    {#if text === undefined}
      <Button
        type="submit"
        form={formId}
        variant="primary"
        busy={create.isBusy}
        disabled={name.trim() === '' || buckets.length === 0}
        data-testid="token-create"
      >
        {t('create')}
      </Button>
    {:else}
      <Button
        variant="primary"
        data-testid="token-copy"
        onclick={() => copyAndNotify(text, t('copied'), t('copyFailed'))}
      >
        {t('copy')}
      </Button>
    {/if}
  {/snippet}
</Dialog>

<style>
  fieldset {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0 0 var(--space-1);
  }
  .folders {
    max-height: 12rem;
    padding: var(--space-2) var(--space-3);
    overflow: auto;
  }
  label {
    min-height: 1.75rem;
    overflow-wrap: anywhere;
  }
  textarea {
    height: auto;
    min-height: 4rem;
    padding: var(--space-2);
    font-family: var(--font-mono);
    font-size: var(--size-xs);
    resize: none;
  }
</style>
