<script lang="ts">
  /** Lists nearby teams that currently accept join requests. */
  import { Radar, TriangleAlert } from '@lucide/svelte';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import type { Neighbours } from './neighbours.svelte.ts';
  import type { Welcome } from './welcome.svelte.ts';
  import PersonField from './PersonField.svelte';
  import Message from '../../ui/Message.svelte';
  import { t } from './messages.ts';

  interface Props {
    neighbours: Neighbours;
    welcome: Welcome;
    /** Whether to show the field for the user's name. */
    asksAbove: boolean;
    /** Whether the user name field gets the focus. */
    isNext: boolean;
  }
  let { neighbours, welcome, asksAbove, isNext }: Props = $props();
</script>

{#snippet name(text: string)}<bdi>{text}</bdi>{/snippet}

<section class="stack-s" aria-labelledby="near-you" data-testid="near-you">
  <h2 class="inline-s form-label" id="near-you"><Radar size={16} aria-hidden="true" />{t('teamsNearby')}</h2>
  {#if asksAbove}<PersonField {welcome} {isNext} />{/if}
  {#if neighbours.info.neighbours.length === 0}
    <p class="small-print">
      <Message parts={t.rich('noTeamsNearby')} />
    </p>
  {:else}
    <ul class="stack-s">
      {#each neighbours.info.neighbours as neighbour (neighbour.id)}
        <li class="inline" data-testid="neighbour">
          <span class="names">
            <strong><bdi>{neighbour.team}</bdi></strong>
            {#if neighbour.person !== null}
              <span class="small-print">
                <Message parts={t.rich('letsYouIn', { person: neighbour.person })} {name} />
              </span>
            {/if}
            {#if neighbours.isDuplicate(neighbour)}
              <span class="double"><TriangleAlert size={14} aria-hidden="true" />{t('duplicateTeam')}</span>
            {/if}
          </span>
          <Button
            variant="primary"
            disabled={welcome.submission.isBusy}
            data-testid="ask-neighbour"
            onclick={() => void neighbours.ask(neighbour, welcome.who)}
          >
            {t('askToJoin')}
          </Button>
        </li>
      {/each}
    </ul>
  {/if}
  <ErrorText error={neighbours.error} small />
</section>

<style>
  h2 :global(svg) {
    color: var(--accent);
  }
  li {
    justify-content: space-between;
    padding: var(--space-3) var(--space-4);
    border: 1px solid var(--accent);
    border-radius: var(--radius-l);
    background: var(--accent-soft);
  }
  .names {
    display: grid;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .double {
    display: flex;
    gap: var(--space-1);
    align-items: center;
    color: var(--warn);
    font-size: var(--size-s);
  }
</style>
