<script lang="ts" module>
  import { chunk } from '../../ui/lazy-import.ts';

  const sidePanel = chunk(() => import('./SidePanel.svelte'));
</script>

<script lang="ts">
  /** Lays out the value of the open key and, if it is switched on, the side panel. */
  import type { Command } from '@codemirror/view';
  import type { Snippet } from 'svelte';
  import Later from '../../ui/Lazy.svelte';
  import type { OpenKey } from './open-key.ts';
  import { getPanes } from '../../context/panes.svelte.ts';

  interface Props {
    entry: OpenKey;
    /** Runs a command in the text editor. */
    onDo?: (command: Command) => void;
    children: Snippet;
  }
  let { entry, onDo = () => undefined, children }: Props = $props();
  const panes = getPanes();
</script>

<div class="both">
  {@render children()}
  {#if panes.side.isOn}
    <Later load={sidePanel}>
      {#snippet children(SidePanel)}<SidePanel {entry} bind:isAsked={panes.focusesSide} {onDo} />{/snippet}
    </Later>
  {/if}
</div>

<style>
  .both {
    display: flex;
    flex: 1;
    min-width: 0;
    min-height: 0;
  }
  @media (max-width: 40rem) and (min-height: 30rem) {
    .both {
      flex-direction: column;
    }
  }
</style>
