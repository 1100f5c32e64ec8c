<script lang="ts">
  import { t } from '../messages.ts';
  import { modifierKey } from './modifier-key.ts';

  interface Props {
    /** The keys of one shortcut, such as `['Mod', 'S']`. `Mod` is Ctrl, or ⌘ on a Mac. */
    keys: readonly string[];
  }
  let { keys }: Props = $props();

  const shown = $derived(keys.map((key) => (key === 'Mod' ? modifierKey() : t('keyCap', { key }))));
</script>

<span class="keys">
  {#each shown as key, index (index)}<kbd>{key}</kbd>{/each}
</span>

<style>
  .keys {
    display: inline-flex;
    gap: 0.1875rem;
  }
  kbd {
    min-width: 1.25rem;
    padding: 0 0.3125rem;
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    background: var(--bg-sunken);
    color: var(--text-muted);
    font-family: inherit;
    font-size: 0.6875rem;
    line-height: 1.125rem;
    text-align: center;
  }
  /* Phones have no keyboard shortcuts. */
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    .keys {
      display: none;
    }
  }
</style>
