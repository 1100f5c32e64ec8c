<script lang="ts">
  import { Check, TriangleAlert } from '@lucide/svelte';
  import type { NewPhone, Phones } from '../../../main/contract/index.ts';
  import { action } from '../../client/action.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Later from '../../ui/Lazy.svelte';
  import Message from '../../ui/Message.svelte';
  import PhonePersonField from './people/PhonePersonField.svelte';
  import TimeMessage from './TimeMessage.svelte';
  import { t } from './messages.ts';

  interface Props {
    list: Phones | null;
    usesHttps: boolean;
    onClose: () => void;
  }
  let { list, usesHttps, onClose }: Props = $props();

  const app = getApp();
  let typedPerson = $state(app.people.me ?? '');
  let typedName = $state<string>();
  const person = $derived(typedPerson.trim());
  const name = $derived(typedName ?? (person === '' ? t('phone') : t('personsPhone', { person })));
  /** The address that the phone will connect to. An empty string selects the most likely one. */
  let host = $state('');
  let readOnly = $state(false);
  let made = $state.raw<NewPhone | null>(null);
  const adding = action(async () => {
    made = await app.client.addPhone({
      name: name.trim(),
      // A phone without a person follows the name of its computer's user.
      ...(person !== '' && !app.people.isMe(person) && { person }),
      ...(host !== '' && { host }),
      ...(readOnly && { readOnly }),
    });
  });
  const hosts = $derived(list?.hosts ?? []);
  /** The phone that scanned the displayed code. */
  const came = $derived(list?.phones.find(({ phoneId, seenAt }) => phoneId === made?.phoneId && seenAt !== null));
  const step = $derived(made === null ? 'name' : came === undefined ? 'code' : 'done');
  const qrCode = () => import('../../ui/qr/QrCode.svelte');

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    if (name.trim() !== '') void adding.run();
  }
</script>

<Dialog open title={t('phoneTitle')} {step} testid="phone-dialog" {onClose}>
  {#if made === null}
    <form onsubmit={submit}>
      <p>
        {t(app.isReader || readOnly ? 'phoneTextReadOnly' : 'phoneText')}
      </p>
      {#if !usesHttps}
        <p class="open-air" data-testid="phone-warning">
          <TriangleAlert size={16} aria-hidden="true" />
          <span>
            <Message parts={t.rich('phoneWarning')} />
          </span>
        </p>
      {/if}
      <PhonePersonField bind:value={typedPerson} />
      <Field label={t('phoneName')} bind:value={() => name, (typed) => (typedName = typed)} data-testid="phone-name" />
      {#if !app.isReader}
        <label class="check form-label">
          <input type="checkbox" bind:checked={readOnly} data-testid="phone-read-only" />{t('phoneReadOnly')}
        </label>
      {/if}
      {#if hosts.length > 1}
        <label class="form-label">
          {t('phoneHost')}
          <select bind:value={host} data-testid="phone-host">
            {#each hosts as host, index (host)}
              <option value={index === 0 ? '' : host}>
                {index === 0 ? t('likelyHost', { host }) : host}
              </option>
            {/each}
          </select>
        </label>
      {/if}
      <ErrorText error={adding.error} />
      <div class="end">
        <Button
          type="submit"
          variant="primary"
          busy={adding.isBusy}
          disabled={name.trim() === ''}
          data-testid="show-phone-code"
        >
          {t('showCode')}
        </Button>
      </div>
    </form>
  {:else if came === undefined}
    <p>
      {t('scanCode')}
    </p>
    <div class="code">
      <Later load={qrCode}>
        {#snippet children(QrCode)}<QrCode text={made?.url ?? ''} label={t('phoneQrCode')} />{/snippet}
      </Later>
    </div>
    <input
      readonly
      value={made.url}
      aria-label={t('phoneAddress')}
      data-testid="phone-address"
      onfocus={(event) => event.currentTarget.select()}
    />
    <p class="small-print" role="status">
      <TimeMessage parts={t.rich('phoneCodeExpiry')} at={made.expiresAt} />
    </p>
  {:else}
    <p class="came" role="status" data-testid="phone-came">
      <Check size={16} aria-hidden="true" /><span>
        <Message parts={t.rich('phoneAdded', { name: visible(came.name) })} />
      </span>
    </p>
    {#if !usesHttps}<p class="small-print">{t('phoneIdleHint')}</p>{/if}
    <div class="end"><Button variant="primary" onclick={onClose}>{t('done')}</Button></div>
  {/if}
</Dialog>

<style>
  form,
  label {
    display: grid;
    gap: var(--space-4);
  }
  label {
    gap: var(--space-1);
  }
  .open-air,
  .came {
    display: flex;
    gap: var(--space-3);
  }
  .open-air {
    padding: var(--space-3);
    border-radius: var(--radius-m);
    background: var(--warn-soft);
    font-size: var(--size-s);
  }
  .open-air :global(svg) {
    flex: none;
    margin-top: 0.125rem;
    color: var(--warn);
  }
  .came :global(svg) {
    flex: none;
    margin-top: 0.125rem;
    color: var(--ok);
  }
  .code {
    width: min(16rem, 100%);
    aspect-ratio: 1;
    margin: 0 auto;
  }
  input,
  select {
    width: 100%;
    height: max(2.25rem, var(--control-height));
    padding: 0 var(--space-3);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
  }
  input {
    font-family: var(--font-mono);
    font-size: var(--size-s);
  }
  .end {
    display: flex;
    justify-content: flex-end;
  }

  .check {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }

  .check input {
    width: auto;
    height: auto;
  }
</style>
