<script lang="ts">
  import { Check, TriangleAlert } from '@lucide/svelte';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import Field from '../../ui/Field.svelte';
  import RelativeTime from '../../context/RelativeTime.svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { PhoneAdding, type PhoneList } from './phones.svelte.ts';
  import Later from '../../ui/Later.svelte';

  interface Props {
    list: PhoneList;
    onClose: () => void;
  }
  let { list, onClose }: Props = $props();

  const app = getApp();
  const person = app.status?.person ?? null;
  const adding = new PhoneAdding(app.client, person === null ? 'Phone' : `${person}’s phone`);
  const hosts = $derived(list.all?.hosts ?? []);
  const came = $derived(adding.cameIn(list.all));
  const step = $derived(adding.made === null ? 'name' : came === undefined ? 'code' : 'done');
  const qrCode = () => import('../../ui/qr/QrCode.svelte');

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    void adding.open();
  }
</script>

<Dialog open title="Use a phone" {step} testid="phone-dialog" {onClose}>
  {#if adding.made === null}
    <form onsubmit={submit}>
      <p>
        Its browser opens your notes and lists. It can read, write, merge and add photos, under the name of this device.
        It cannot change the team or any settings.
      </p>
      <p class="open-air" data-testid="phone-warning">
        <TriangleAlert size={16} aria-hidden="true" />
        <span>
          <strong>Only in a network that you trust.</strong> Between phone and computer nothing is encrypted: others in the
          same Wi-Fi could read along, and use its key.
        </span>
      </p>
      <Field label="Name of the phone" bind:value={adding.name} data-testid="phone-name" />
      {#if hosts.length > 1}
        <label>
          This computer in the phone’s network
          <select bind:value={adding.host} data-testid="phone-host">
            {#each hosts as host, index (host)}<option value={index === 0 ? '' : host}>
                {host}{index === 0 ? ' (likely)' : ''}
              </option>{/each}
          </select>
        </label>
      {/if}
      {#if adding.error !== null}<p class="error" role="alert">{adding.error}</p>{/if}
      <div class="end">
        <Button
          type="submit"
          variant="primary"
          busy={adding.busy}
          disabled={adding.name.trim() === ''}
          data-testid="show-phone-code"
        >
          Show the code
        </Button>
      </div>
    </form>
  {:else if came === undefined}
    <p>
      Point the phone’s camera at this picture, and open the address that it finds. The phone has to be in the same
      network.
    </p>
    <div class="code">
      <Later load={qrCode}>
        {#snippet children(QrCode)}<QrCode
            text={adding.made?.url ?? ''}
            label="QR code with the address for the phone"
          />{/snippet}
      </Later>
    </div>
    <input
      readonly
      value={adding.made.url}
      aria-label="Address for the phone"
      data-testid="phone-address"
      onfocus={(event) => event.currentTarget.select()}
    />
    <p class="fine" role="status">
      It lets one phone in, and stops working <RelativeTime at={adding.made.expiresAt} />.
    </p>
  {:else}
    <p class="came" role="status" data-testid="phone-came">
      <Check size={16} aria-hidden="true" /><span>
        <strong>{visible(came.name)}</strong> is in. Its key is listed under Team, where you can take it back.
      </span>
    </p>
    <div class="end"><Button variant="primary" onclick={onClose}>Done</Button></div>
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
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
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
  .fine {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .end {
    display: flex;
    justify-content: flex-end;
  }
  .error {
    color: var(--danger);
  }
</style>
