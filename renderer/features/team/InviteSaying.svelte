<script lang="ts">
  /** The content of an invitation, before it is used. Nobody vouches for it but the words, compared by people. */
  import { TriangleAlert } from '@lucide/svelte';
  import type { InviteFacts } from '../../../main/contract/index.ts';
  import MemberWords from '../../ui/MemberWords.svelte';
  import RelativeTime from '../../context/RelativeTime.svelte';
  import { getApp } from '../../context/app.svelte.ts';

  interface Props {
    facts: InviteFacts;
  }
  let { facts }: Props = $props();
  const app = getApp();
  const isOver = $derived(Date.parse(facts.expiresAt) <= app.clock.nowMs);
</script>

<section aria-label="What the invitation says" data-testid="invite-saying">
  <p>
    Into the team <strong><bdi data-testid="invite-team">{facts.teamName}</bdi></strong>, by the device with these
    words:
  </p>
  <MemberWords words={facts.words} large testid="invite-words" />
  <p class="fine">Compare with the words on the inviting device. If one differs, do not join.</p>
  {#if isOver}
    <p class="over" data-testid="invite-over">
      <TriangleAlert size={15} aria-hidden="true" /><span>
        It stopped working <RelativeTime at={facts.expiresAt} />, by this device’s clock. Ask for a new one.
      </span>
    </p>
  {:else}
    <p class="fine">It stops working <RelativeTime at={facts.expiresAt} />.</p>
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--space-2);
    padding: var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
    text-align: left;
  }
  strong {
    overflow-wrap: anywhere;
  }
  .fine {
    color: var(--text-muted);
    font-size: var(--size-s);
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
