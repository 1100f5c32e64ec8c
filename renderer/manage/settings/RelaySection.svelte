<script lang="ts">
  /** Makes this device a relay, and lists the steps that remain outside Ringleaf. */
  import { untrack } from 'svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import Message from '../../ui/Message.svelte';
  import { notify } from '../../ui/feedback/notices.ts';
  import { t } from './messages.ts';
  import { RelayForm } from './relay-form.svelte.ts';
  import SwitchRow from './SwitchRow.svelte';

  const app = getApp();
  const form = new RelayForm(app.client);
  const others = $derived(
    app.members.filter(({ relay, self, status }) => relay && !self && status !== 'left' && status !== 'removed'),
  );

  // The members are replaced at every poll, which also refreshes the number of connections.
  $effect(() => {
    if (app.members.length > 0) untrack(() => void form.read());
  });

  async function onchange({ currentTarget: box }: { currentTarget: HTMLInputElement }): Promise<void> {
    await form.switching.run(box.checked);
    box.checked = form.info?.enabled ?? false;
  }

  async function onsubmit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (await form.saveAddress()) notify('success', t('relayAddressSaved'));
  }
</script>

<section aria-labelledby="settings-relay" data-testid="settings-relay">
  <h2 class="card-title" id="settings-relay">{t('relayTitle')}</h2>
  <div class="card outlined stack-l one-column">
    <SwitchRow
      label={t('relaySwitch')}
      hint={
        others[0] === undefined || form.info?.enabled ? t('relayHint') : t('relayElsewhere', { name: others[0].name })
      }
      error={form.switching.error}
      checked={form.info?.enabled ?? false}
      disabled={form.info === null}
      data-testid="relay-switch"
      {onchange}
    />
    {#if form.info?.enabled}
      {const { port, localHosts, announced, circuits } = $derived(form.info)}
      {#if port !== null}
        <p data-testid="relay-port">
          <Message
            parts={
              localHosts[0] === undefined
                ? t.rich('relayForward', { port: String(port) })
                : t.rich('relayForwardTo', { port: String(port), hosts: localHosts.join(', ') })
            }
          />
        </p>
      {/if}
      <form {onsubmit}>
        <Field
          label={t('relayAddress')}
          bind:value={form.address}
          placeholder={t('relayAddressExample')}
          hint={t('relayAddressHint')}
          error={form.saving.error}
          data-testid="relay-address"
        >
          {#snippet action()}
            <Button type="submit" disabled={!form.isChanged} data-testid="save-relay-address">{t('save')}</Button>
          {/snippet}
        </Field>
      </form>
      <p class="small-print" data-testid="relay-state">
        {announced.length === 0 && circuits === 0 ? t('relayNoAddress') : t('relayCircuits', { count: circuits })}
      </p>
    {/if}
  </div>
</section>

<style>
  .card {
    padding: var(--space-3) var(--space-4);
    overflow-wrap: anywhere;
  }
</style>
