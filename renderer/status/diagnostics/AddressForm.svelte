<script lang="ts">
  import { CircleCheck, CircleX, X } from '@lucide/svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import { preventDefault } from '../../ui/prevent-default.ts';
  import type { Doctor } from './doctor.svelte.ts';
  import type { DialResult } from '../../../main/contract/index.ts';
  import { dialAnswer, translated } from '../../../main/shared/phrases.ts';
  import { t } from './messages.ts';

  interface Props {
    doctor: Doctor;
  }
  let { doctor }: Props = $props();

  const reached = $derived(doctor.result?.outcome === 'reached');

  function answerOf({ outcome, memberName: name }: DialResult): string {
    if (reached && name !== null) return t('memberReached', { name });
    return translated(dialAnswer(outcome, doctor.platform));
  }
</script>

<section class="stack-s" aria-label={t('connectByAddress')}>
  <form onsubmit={preventDefault(() => doctor.dial())} aria-busy={doctor.dialling}>
    <Field
      label={t('connectByAddress')}
      bind:value={doctor.address}
      placeholder="192.168.1.20:4001"
      hint={t('addressHint')}
      error={doctor.refusal}
      disabled={doctor.dialling}
      data-testid="doctor-address"
    />
    <Button type="submit" busy={doctor.dialling} disabled={doctor.address.trim() === ''} data-testid="doctor-dial">
      {t('connect')}
    </Button>
  </form>
  <p
    class={['result small-print', reached ? 'reached' : 'failed']}
    role="status"
    data-testid="doctor-result"
    data-outcome={doctor.result?.outcome}
  >
    {#if doctor.dialling}
      {t('connecting')}
    {:else if doctor.result !== null}
      {#if reached}<CircleCheck size={16} aria-hidden="true" />{:else}<CircleX size={16} aria-hidden="true" />{/if}
      <span>
        {answerOf(doctor.result)}
      </span>
    {/if}
  </p>
  {#if doctor.keptAddresses.length > 0}
    <h3 class="form-label">{t('savedAddresses')}</h3>
    <ul>
      {#each doctor.keptAddresses as address (address)}
        <li class="inline-s" data-testid="doctor-kept">
          <code class="truncate">{address}</code>
          <IconButton label={t('forgetAddress', { address })} onclick={() => void doctor.forget(address)}>
            <X />
          </IconButton>
        </li>
      {/each}
    </ul>
  {/if}
</section>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--space-2);
    align-items: start;
  }
  form :global(.button) {
    height: 2.25rem;
    margin-top: calc(var(--size-s) * var(--line-body) + var(--space-1));
  }
  .result {
    display: flex;
    gap: var(--space-2);
    align-items: flex-start;
    min-height: 1.25rem;
  }
  .result :global(svg) {
    flex: none;
    margin-top: 0.125rem;
  }
  .reached :global(svg) {
    color: var(--ok);
  }
  .failed :global(svg) {
    color: var(--danger);
  }
  ul {
    display: grid;
  }
  li {
    justify-content: space-between;
    border-top: 1px solid var(--line);
  }
  code {
    font-family: var(--font-mono);
    font-size: var(--size-xs);
  }
</style>
