<script lang="ts">
  /** Lets a nearby computer ask to join, and shows the verification words. */
  import { DoorOpen } from '@lucide/svelte';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import MemberWords from '../../ui/words/MemberWords.svelte';
  import { writerAt, writerParts } from '../../client/writer.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { notify } from '../../ui/feedback/notices.ts';
  import AccessChoice from '../../status/access/AccessChoice.svelte';
  import { Grant } from '../../status/access/grant.svelte.ts';
  import { getPairingHost } from './pairing-host.svelte.ts';
  import Message from '../../ui/Message.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  const pairingHost = getPairingHost();
  const grant = new Grant(app);
  const asking = $derived(pairingHost.info.asking);
  const who = $derived(asking === null ? null : writerParts(writerAt(asking)));
  const minutes = $derived(
    Math.max(1, Math.ceil((Date.parse(pairingHost.info.openUntil ?? '') - app.clock.nowMs) / 60_000)),
  );

  async function answer(isWelcome: boolean): Promise<void> {
    const name = await pairingHost.answer(isWelcome, grant.access);
    if (name !== null) notify('success', t('guestAdmitted', { name }));
  }
</script>

{#snippet name(text: string)}<bdi>{text}</bdi>{/snippet}

<section class={{ asked: asking !== null }} aria-label={t('letSomebodyIn')} data-testid="let-in">
  <span class="icon" aria-hidden="true"><DoorOpen /></span>
  <div class="text" role="status">
    {#if asking !== null && who !== null}
      <h2><Message parts={t.rich('wantsToJoin', who)} {name} /></h2>
      <p>{t('compareWithGuest')}</p>
    {:else if pairingHost.info.openUntil !== null}
      <h2>{t('pairingOpen')}</h2>
      <p>
        {t('pairingOpenText', { team: app.status?.team?.name ?? '', minutes })}
      </p>
    {:else}
      <h2>{t('pairingClosed')}</h2>
      <p>{t('pairingClosedText')}</p>
    {/if}
    <ErrorText error={pairingHost.change.error} small testid="let-in-error" />
  </div>
  {#if asking !== null}
    <div class="words"><MemberWords words={asking.words} large testid="let-in-words" /></div>
    <div class="grant"><AccessChoice bind:value={grant.access} /></div>
    <p class="warning">{t('refuseGuestHint')}</p>
  {/if}
  <div class="actions button-row">
    {#if asking !== null}
      <Button data-testid="let-in-no" disabled={pairingHost.change.isBusy} onclick={() => void answer(false)}>
        {t('no')}
      </Button>
      <Button
        variant="primary"
        data-testid="let-in-yes"
        disabled={pairingHost.change.isBusy || !grant.isPossible}
        onclick={() => void answer(true)}
      >
        {t('sameWordsAdmit')}
      </Button>
    {:else if pairingHost.info.openUntil !== null}
      <Button data-testid="let-in-stop" disabled={pairingHost.change.isBusy} onclick={() => void pairingHost.close()}>
        {t('stop')}
      </Button>
    {:else}
      <Button data-testid="let-in-open" busy={pairingHost.change.isBusy} onclick={() => void pairingHost.open()}>
        {t('letSomebodyIn')}
      </Button>
    {/if}
  </div>
</section>

<style>
  section {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    gap: var(--space-3) var(--space-4);
    align-items: center;
    max-width: 60rem;
    margin-top: var(--space-5);
    padding: var(--space-3) var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
  }
  .asked {
    border-color: var(--accent);
    box-shadow: var(--shadow-l);
  }
  .icon {
    color: var(--accent);
  }
  h2 {
    font-size: var(--size-m);
    overflow-wrap: anywhere;
  }
  .asked h2 {
    font-size: var(--size-l);
  }
  p {
    color: var(--text-muted);
    font-size: var(--size-s);
    text-wrap: pretty;
  }
  .words {
    grid-column: 1 / -1;
    /* Both devices use the same layout. The size leaves room for the longest word on a phone. */
    --words-across: 2;
    --words-size: clamp(1.25rem, 6vw, var(--size-2xl));
  }
  .grant {
    grid-column: 1 / -1;
  }

  .asked .warning {
    grid-column: 1 / 3;
  }
  .actions {
    justify-content: flex-end;
  }
  @media (max-width: 40rem) {
    .actions,
    .asked .warning {
      grid-column: 1 / -1;
    }
  }
</style>
