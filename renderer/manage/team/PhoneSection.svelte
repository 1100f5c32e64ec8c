<script lang="ts">
  /** Connects a phone. Team lists the phones under their people. */
  import { Smartphone } from '@lucide/svelte';
  import type { Phones } from '../../../main/contract/index.ts';
  import { type LiveQuery, liveQuery } from '../../client/live-query.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import CertificateDialog from './certificate/CertificateDialog.svelte';
  import { t as certificateText } from './certificate/messages.ts';
  import PhoneDialog from './PhoneDialog.svelte';
  import { t } from './messages.ts';

  let { list }: { list: LiveQuery<Phones> } = $props();

  const app = getApp();
  let isAdding = $state(false);
  let isEditingTls = $state(false);
  const tls = liveQuery(app, () => app.client.phoneTls({}), { when: ({ type }) => type === 'phones' });
  const phones = $derived(list.value?.phones ?? []);

  $effect(() =>
    app.actions.offer([{ id: 'use-phone', label: t('usePhone'), detail: t('team'), run: () => (isAdding = true) }]),
  );
</script>

<section aria-labelledby="phones" data-testid="phones">
  <header>
    <div>
      <h2 id="phones">{t('phones')}</h2>
      <p class="small-print">
        {app.isReader ? t('phonesOfReader') : phones.length === 0 ? t('noPhonesText') : t('phonesText')}
      </p>
    </div>
    <div class="button-row">
      <Button data-testid="phone-tls" onclick={() => (isEditingTls = true)}>{certificateText('open')}</Button>
      <Button data-testid="use-phone" onclick={() => (isAdding = true)}>
        <Smartphone aria-hidden="true" />{t('usePhone')}
      </Button>
    </div>
  </header>
  {#if tls.value?.name}
    <p class="small-print" data-testid="phone-tls-on">
      {certificateText('encrypted', { name: tls.value.name })}
    </p>
  {/if}
  {#if list.value?.trouble}<p class="trouble small-print" role="status">{list.value.trouble}</p>{/if}
  <ErrorText error={list.error ?? tls.error} small />
</section>
{#if isAdding}
  <PhoneDialog list={list.value} usesHttps={tls.value?.enabled === true} onClose={() => (isAdding = false)} />
{/if}
{#if isEditingTls && tls.value !== null && list.value !== null}
  <CertificateDialog tls={tls.value} list={list.value} onClose={() => (isEditingTls = false)} />
{/if}

<style>
  section {
    max-width: 60rem;
    margin-top: var(--space-6);
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2) var(--space-4);
  }
  h2 {
    font-size: var(--size-l);
  }
  .trouble {
    color: var(--warn);
  }
</style>
