<script lang="ts">
  /** Corrects the name of a phone's user, or hands the phone to somebody else. */
  import { untrack } from 'svelte';
  import type { PhoneInfo } from '../../../../main/contract/device/device.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { errorOfField } from '../../../client/field-error.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import { preventDefault } from '../../../ui/prevent-default.ts';
  import PhonePersonField from './PhonePersonField.svelte';
  import { t } from '../messages.ts';

  let { phone, onClose }: { phone: PhoneInfo; onClose: () => void } = $props();

  const app = getApp();
  const form = $props.id();
  let typed = $state(untrack(() => phone.person) ?? app.people.me ?? '');
  let samePerson = $state(false);
  const save = action(async () => {
    const name = typed.trim();
    const person = name === '' || app.people.isMe(name) ? null : name;
    await app.client.changePhone({ phoneId: phone.phoneId, person, samePerson });
    onClose();
  });
</script>

<ConfirmDialog
  title={visible(phone.name)}
  label={t('save')}
  {form}
  busy={save.isBusy}
  error={errorOfField(save.failure, 'person') ?? save.error}
  {onClose}
>
  <form id={form} class="stack" onsubmit={preventDefault(() => save.run())}>
    <PhonePersonField bind:value={typed} />
    {#if phone.person !== null}
      <label class="inline-s">
        <input type="checkbox" bind:checked={samePerson} />{t('samePerson', { name: visible(phone.person) })}
      </label>
    {/if}
  </form>
</ConfirmDialog>
