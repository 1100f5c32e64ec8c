<script lang="ts">
  import { Monitor, Moon, Sun } from '@lucide/svelte';
  import ChoiceCard from '../../ui/ChoiceCard.svelte';
  import { getApp } from '../../context/app.svelte.ts';

  const app = getApp();
  const choices = [
    { value: 'system', icon: Monitor, words: 'As the system', detail: 'Follows this device, by day and by night' },
    { value: 'light', icon: Sun, words: 'Light', detail: 'Always' },
    { value: 'dark', icon: Moon, words: 'Dark', detail: 'Always' },
  ] as const;
</script>

<fieldset>
  <legend><h2>Theme</h2></legend>
  <div class="choices">
    {#each choices as { value, icon: Icon, words, detail } (value)}
      <ChoiceCard
        name="theme"
        {value}
        checked={app.theme.choice === value}
        {words}
        {detail}
        testid="theme-{value}"
        onChoose={() => app.theme.set(value)}
      >
        {#snippet icon()}<Icon size={18} aria-hidden="true" />{/snippet}
      </ChoiceCard>
    {/each}
  </div>
</fieldset>

<style>
  fieldset {
    min-width: 0;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0 0 var(--space-3);
  }
  .choices {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(13rem, 1fr));
    gap: var(--space-3);
  }
</style>
