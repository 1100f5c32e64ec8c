<script lang="ts">
  /** Lists the connected phones. Each has its own key, which can be revoked. */
  import { Smartphone } from '@lucide/svelte';
  import { itemAction } from '../../client/action.svelte.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import Badge from '../../ui/Badge.svelte';
  import Button from '../../ui/Button.svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import ErrorText from '../../ui/ErrorText.svelte';
  import PhoneDialog from './PhoneDialog.svelte';
  import TimeMessage from './TimeMessage.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  const list = liveQuery(app, () => app.client.phones({}), { when: ({ type }) => type === 'phones' });
  const change = itemAction(list);
  let isAdding = $state(false);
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
    <Button data-testid="use-phone" onclick={() => (isAdding = true)}>
      <Smartphone aria-hidden="true" />{t('usePhone')}
    </Button>
  </header>
  {#if list.value?.trouble}<p class="trouble small-print" role="status">{list.value.trouble}</p>{/if}
  <ErrorText error={change.error ?? list.error} small />
  {#if phones.length > 0}
    <ul class="outlined" aria-label={t('phones')}>
      {#each phones as phone (phone.phoneId)}
        {@const { phoneId } = phone}
        <li data-testid="phone">
          <strong>{visible(phone.name)}</strong>
          <span class="seen small-print">
            {#if phone.isHere}<Badge tone="ok">{t('phoneOnline')}</Badge>
            {:else if phone.seenAt === null}{t('phoneNotScanned')}
            {:else}<TimeMessage parts={t.rich('phoneLastSeen')} at={phone.seenAt} />{/if}
          </span>
          {#if !app.isReader}<label class="inline-s">
              <input
                type="checkbox"
                bind:checked={
                  () => phone.readOnly,
                  (readOnly) => void change.run(phoneId, () => app.client.changePhone({ phoneId, readOnly }))
                }
                aria-label={t('phoneReadOnlyOf', { name: visible(phone.name) })}
                data-testid="set-phone-read-only"
              />{t('phoneReadOnly')}
            </label>{/if}
          <Button
            variant="ghost"
            busy={change.running?.[0] === phoneId}
            data-testid="take-phone-back"
            aria-label={t('revokePhone', { name: visible(phone.name) })}
            onclick={() => void change.run(phoneId, () => app.client.removePhone({ phoneId }))}
          >
            {t('revokePhoneButton')}
          </Button>
        </li>
      {/each}
    </ul>
  {/if}
</section>
{#if isAdding}<PhoneDialog list={list.value} onClose={() => (isAdding = false)} />{/if}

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
  ul {
    margin-top: var(--space-3);
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-3);
    padding: var(--space-2) var(--space-2) var(--space-2) var(--space-4);
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  strong {
    overflow-wrap: anywhere;
  }
  .seen {
    flex: 1;
  }

  label {
    font-size: var(--size-s);
  }
</style>
