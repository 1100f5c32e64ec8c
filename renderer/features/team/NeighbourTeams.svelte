<script lang="ts">
  /** Teams nearby whose people let somebody in, just now. */
  import { Radar, TriangleAlert } from '@lucide/svelte';
  import Button from '../../ui/Button.svelte';
  import type { Neighbours } from './neighbours.svelte.ts';
  import type { Welcome } from './team.svelte.ts';
  import PersonField from './PersonField.svelte';

  interface Props {
    neighbours: Neighbours;
    welcome: Welcome;
    /** The name of the person is asked for here. */
    asksAbove: boolean;
    /** The writing goes on there. */
    isNext: boolean;
  }
  let { neighbours, welcome, asksAbove, isNext }: Props = $props();
</script>

<section aria-labelledby="near-you" data-testid="near-you">
  <h2 id="near-you"><Radar size={16} aria-hidden="true" />Teams near you</h2>
  {#if asksAbove}<PersonField {welcome} {isNext} />{/if}
  {#if neighbours.info.neighbours.length === 0}
    <p class="hint">
      None yet. A teammate beside you chooses <strong>Team</strong>, <strong>Let somebody in</strong>, and the team is
      listed here.
    </p>
  {:else}
    <ul>
      {#each neighbours.info.neighbours as neighbour (neighbour.id)}
        <li data-testid="neighbour">
          <span class="names">
            <strong><bdi>{neighbour.team}</bdi></strong>
            {#if neighbour.person !== null}<span class="hint"><bdi>{neighbour.person}</bdi> lets you in</span>{/if}
            {#if neighbours.isDouble(neighbour)}<span class="double">
                <TriangleAlert size={14} aria-hidden="true" />Two devices say this. Compare the words well.
              </span>{/if}
          </span>
          <Button
            variant="primary"
            disabled={welcome.busy}
            data-testid="ask-neighbour"
            onclick={() => void neighbours.ask(neighbour, welcome.who)}
          >
            Ask to join
          </Button>
        </li>
      {/each}
    </ul>
  {/if}
  {#if neighbours.error !== null}<p class="error" role="alert">{neighbours.error}</p>{/if}
</section>

<style>
  section {
    display: grid;
    gap: var(--space-2);
  }
  h2 {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
  }
  h2 :global(svg) {
    color: var(--accent);
  }
  ul {
    display: grid;
    gap: var(--space-2);
  }
  li {
    display: flex;
    gap: var(--space-3);
    align-items: center;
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
  .hint {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .double {
    display: flex;
    gap: var(--space-1);
    align-items: center;
    color: var(--warn);
    font-size: var(--size-s);
  }
  .error {
    color: var(--danger);
    font-size: var(--size-s);
  }
</style>
