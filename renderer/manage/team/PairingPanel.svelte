<script lang="ts">
  /** Waits for a nearby computer to ask to join, and shows the verification words. */
  import { untrack } from 'svelte';
  import type { Access } from '../../../main/contract/index.ts';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import MemberWords from '../../ui/words/MemberWords.svelte';
  import { writerOfMember, writerParts } from '../../client/writer.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { notify } from '../../ui/feedback/notices.ts';
  import AccessChoice from '../../status/access/AccessChoice.svelte';
  import { Grant } from '../../status/access/grant.svelte.ts';
  import { getPairingHost } from './pairing-host.svelte.ts';
  import Message from '../../ui/Message.svelte';
  import OriginalName from './OriginalName.svelte';
  import WordsMatchButton from './WordsMatchButton.svelte';
  import { t } from './messages.ts';

  /** `access` presets the choice for the new device. */
  let { access, onAdmitted }: { access?: Access; onAdmitted?: (memberId: string) => void } = $props();

  const app = getApp();
  const pairingHost = getPairingHost();
  const grant = new Grant(app);
  untrack(() => {
    if (access !== undefined && access !== grant.access) grant.access = access;
  });
  const asking = $derived(pairingHost.info.asking);
  const who = $derived(asking === null ? null : writerParts(writerOfMember(asking)));
  const minutes = $derived(
    Math.max(1, Math.ceil((Date.parse(pairingHost.info.openUntil ?? '') - app.clock.nowMs) / 60_000)),
  );

  async function answer(isWelcome: boolean): Promise<void> {
    const guest = asking;
    const name = await pairingHost.answer(isWelcome, grant.access);
    if (name === null || guest === null) return;
    notify('success', t('guestAdmitted', { name }));
    onAdmitted?.(guest.memberId);
  }
</script>

{#snippet name(text: string)}<bdi>{text}</bdi>{/snippet}

<section class={{ asked: asking !== null }} aria-label={t('addNearby')} data-testid="let-in">
  <div class="text" role="status">
    {#if asking !== null && who !== null}
      <h2><Message parts={t.rich('wantsToJoin', who)} {name} /></h2>
      <p>{t('compareWithGuest')}</p>
    {:else}
      <h2>{t('pairingOpen')}</h2>
      <p>
        {t('pairingOpenText', { team: app.status?.team?.name ?? '', minutes })}
      </p>
    {/if}
    <OriginalName />
    <ErrorText error={pairingHost.change.error} small testid="let-in-error" />
  </div>
  {#if asking !== null}
    <div class="words"><MemberWords words={asking.words} large testid="let-in-words" /></div>
    <div><AccessChoice bind:value={grant.access} /></div>
    <p>{t('refuseGuestHint')}</p>
  {/if}
  <div class="actions button-row">
    {#if asking !== null}
      <Button data-testid="let-in-no" disabled={pairingHost.change.isBusy} onclick={() => void answer(false)}>
        {t('no')}
      </Button>
      <WordsMatchButton
        words={asking.words}
        data-testid="let-in-yes"
        disabled={pairingHost.change.isBusy || !grant.isPossible}
        onclick={() => void answer(true)}
      >
        {t('sameWordsAdmit')}
      </WordsMatchButton>
    {:else}
      <Button
        data-testid="let-in-stop"
        data-autofocus
        onclick={() => void (pairingHost.change.isBusy || pairingHost.close())}
      >
        {t('stop')}
      </Button>
    {/if}
  </div>
</section>

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-3) var(--space-4);
  }
  .text {
    flex: 1 1 16rem;
  }
  .asked > * {
    flex: 1 1 100%;
    min-width: 0;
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
    /* Both devices use the same layout. The size leaves room for the longest word on a phone. */
    --words-across: 2;
    --words-size: clamp(1.25rem, 6vw, var(--size-2xl));
  }
  .actions {
    justify-content: flex-end;
    margin-left: auto;
  }
</style>
