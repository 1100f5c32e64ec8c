<script lang="ts">
  /** Previews an invitation. Its content is unverified until the users compare the verification words. */
  import { TriangleAlert } from '@lucide/svelte';
  import type { InviteFacts } from '../../../main/contract/index.ts';
  import MemberWords from '../../ui/words/MemberWords.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import Message from '../../ui/Message.svelte';
  import TimeMessage from './TimeMessage.svelte';
  import { t } from './messages.ts';

  interface Props {
    facts: InviteFacts;
  }
  let { facts }: Props = $props();
  const app = getApp();
  const isOver = $derived(Date.parse(facts.expiresAt) <= app.clock.nowMs);
</script>

<section class="outlined stack-s" aria-label={t('inviteContent')} data-testid="invite-saying">
  <p>
    <Message parts={t.rich('inviteInto', { team: facts.teamName })}>
      {#snippet team(text: string)}
        <strong><bdi data-testid="invite-team">{text}</bdi></strong>
      {/snippet}
    </Message>
  </p>
  <MemberWords words={facts.words} large testid="invite-words" />
  <p class="small-print">{t('compareWithInviter')}</p>
  {#if facts.access !== undefined}<p data-testid="invite-access">{t('joinsWith', { access: facts.access })}</p>{/if}
  {#if isOver}
    <p class="over" data-testid="invite-over">
      <TriangleAlert size={15} aria-hidden="true" /><span>
        <TimeMessage parts={t.rich('inviteExpired')} at={facts.expiresAt} />
      </span>
    </p>
  {:else}
    <p class="small-print"><TimeMessage parts={t.rich('inviteExpires')} at={facts.expiresAt} /></p>
  {/if}
</section>

<style>
  section {
    padding: var(--space-4);
    text-align: left;
  }
  strong {
    overflow-wrap: anywhere;
  }
  .over {
    display: flex;
    gap: var(--space-2);
    color: var(--warn);
    font-size: var(--size-s);
  }
  .over :global(svg) {
    flex: none;
    margin-top: 0.125rem;
  }
</style>
