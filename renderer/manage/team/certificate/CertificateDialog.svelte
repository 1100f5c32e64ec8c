<script lang="ts">
  /** Switches HTTPS for phones on or off, or replaces its certificate. */
  import { untrack } from 'svelte';
  import type { Phones, PhoneTls } from '../../../../main/contract/index.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Banner from '../../../ui/feedback/Banner.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import Field from '../../../ui/controls/Field.svelte';
  import { exactTime } from '../../../ui/format/time.ts';
  import { preventDefault } from '../../../ui/prevent-default.ts';
  import { t } from './messages.ts';

  let { tls, list, onClose }: { tls: PhoneTls; list: Phones; onClose: () => void } = $props();

  const app = getApp();
  const formId = $props.id();
  const initial = untrack(() => tls);
  let name = $state(initial.name ?? '');
  let certFile = $state(initial.certFile ?? '');
  let keyFile = $state(initial.keyFile === initial.certFile ? '' : (initial.keyFile ?? ''));
  let isSwitchingOff = $state(false);

  /** "Copy as path" on Windows adds quotation marks. */
  const toPath = (typed: string): string => typed.trim().replace(/^"(.*)"$/, '$1');

  const saving = action(async () => {
    await app.client.setPhoneTls({
      name,
      certFile: toPath(certFile),
      ...(toPath(keyFile) !== '' && { keyFile: toPath(keyFile) }),
    });
    onClose();
  });
  const removing = action(async () => {
    await app.client.removePhoneTls({});
    onClose();
  });
</script>

{#snippet newAddress()}
  {#if list.phones.length > 0}
    <Banner tone="warn" testid="phone-tls-warning">{t('newAddress', { count: list.phones.length })}</Banner>
  {/if}
{/snippet}

{#if isSwitchingOff}
  <ConfirmDialog
    title={t('offTitle')}
    label={t('switchOff')}
    confirmTestid="phone-tls-off"
    variant="danger"
    prefersCancel
    busy={removing.isBusy}
    error={removing.error}
    onConfirm={() => removing.run()}
    {onClose}
  >
    <p>{t('offText')}</p>
    {@render newAddress()}
  </ConfirmDialog>
{:else}
  <ConfirmDialog
    title={t('title')}
    testid="phone-tls-dialog"
    label={t(tls.enabled ? 'save' : 'switchOn')}
    confirmTestid="phone-tls-save"
    form={formId}
    busy={saving.isBusy}
    disabled={name.trim() === '' || toPath(certFile) === ''}
    {onClose}
  >
    <form class="stack-l" id={formId} onsubmit={preventDefault(() => saving.run())}>
      {#if name.trim().toLowerCase() !== tls.name}{@render newAddress()}{/if}
      <p>{tls.expiresAt === null ? t('intro') : t('validUntil', { time: exactTime(tls.expiresAt) })}</p>
      <Field
        label={t('name')}
        hint={list.hosts.length === 0 ? undefined : t('nameHint', { hosts: list.hosts.join(', ') })}
        bind:value={name}
      />
      <Field label={t('certFile')} hint={t('certFileHint')} bind:value={certFile} />
      <Field label={t('keyFile')} hint={t('keyFileHint')} bind:value={keyFile} />
      {#if saving.error}
        <div {@attach (element) => element.scrollIntoView({ block: 'nearest' })}>
          <ErrorText error={saving.error} />
        </div>
      {/if}
    </form>
    {#snippet alternative()}
      {#if tls.enabled}<Button onclick={() => (isSwitchingOff = true)}>{t('askOff')}</Button>{/if}
    {/snippet}
  </ConfirmDialog>
{/if}
