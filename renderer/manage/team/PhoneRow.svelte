<script lang="ts">
  /** A phone in Team. Its computer can restrict it and revoke its key. */
  import { Pencil, Smartphone } from '@lucide/svelte';
  import type { Phones } from '../../../main/contract/index.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { itemAction } from '../../client/action.svelte.ts';
  import type { LiveQuery } from '../../client/live-query.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Badge from '../../ui/feedback/Badge.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import PhonePersonDialog from './people/PhonePersonDialog.svelte';
  import type { Phone } from './people/groups.ts';
  import TimeMessage from './TimeMessage.svelte';
  import { t } from './messages.ts';

  let { phone, list }: { phone: Phone; list: LiveQuery<Phones> } = $props();

  const app = getApp();
  const change = $derived(itemAction(list));
  const { phoneId, isLocal } = $derived(phone);
  const local = $derived(isLocal ? list.value?.phones.find((one) => one.phoneId === phoneId) : undefined);
  let isEditing = $state(false);
  const name = $derived(visible(phone.name));
</script>

<li data-testid="phone">
  <Smartphone size={16} aria-hidden="true" />
  <div class="device">
    <h3>{name}</h3>
    <ErrorText error={change.error} small />
  </div>
  <div class="cells">
    <span class="state small-print">
      {#if local === undefined}
        {t('through', { device: app.nameOf(phone.memberId) })}
      {:else if local.isHere}
        <Badge tone="ok">{t('phoneOnline')}</Badge>
      {:else if local.needsCode}
        <Badge tone="warn">{t('phoneNeedsCode')}</Badge>
      {:else if local.seenAt === null}
        {t('phoneNotScanned')}
      {:else}
        <TimeMessage parts={t.rich('phoneLastSeen')} at={local.seenAt} />
      {/if}
      {#if phone.pending !== undefined}
        <Badge tone="warn" data-testid="phone-pending">{t('phonePending', { change: phone.pending })}</Badge>
      {/if}
    </span>
    {#if local !== undefined}
      {#if !app.isReader}
        <label class="access inline-s">
          <input
            type="checkbox"
            bind:checked={
              () => local.readOnly,
              (readOnly) => void change.run(phoneId, () => app.client.changePhone({ phoneId, readOnly }))
            }
            aria-label={t('phoneReadOnlyOf', { name })}
            data-testid="set-phone-read-only"
          />{t('phoneReadOnly')}
        </label>
      {/if}
      <div class="removal">
        <Button
          variant="ghost"
          busy={change.isBusy}
          data-testid="take-phone-back"
          aria-label={t('revokePhone', { name })}
          onclick={() => void change.run(phoneId, () => app.client.removePhone({ phoneId }))}
        >
          {t('revokePhoneButton')}
        </Button>
      </div>
    {:else if phone.readOnly && phone.pending === undefined}
      <div class="access"><Badge>{t('phoneReadOnly')}</Badge></div>
    {/if}
  </div>
  {#if local !== undefined}
    <div class="more">
      <IconButton
        label={t('changePhonePerson', { name })}
        data-testid="change-phone-person"
        onclick={() => (isEditing = true)}
      >
        <Pencil />
      </IconButton>
    </div>
    {#if isEditing}<PhonePersonDialog phone={local} onClose={() => (isEditing = false)} />{/if}
  {/if}
</li>

<style>
  .state :global(*) {
    white-space: normal;
  }
  label {
    font-size: var(--size-s);
  }
</style>
