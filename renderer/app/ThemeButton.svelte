<script lang="ts">
  import { Monitor, Moon, Sun } from '@lucide/svelte';
  import IconButton from '../ui/IconButton.svelte';
  import { getApp } from '../context/app.svelte.ts';

  const app = getApp();
  const words = { system: 'as the system', light: 'light', dark: 'dark' };
</script>

<IconButton
  label={`Theme: ${words[app.theme.choice]}. Switch`}
  data-testid="theme-toggle"
  onclick={() => app.theme.next()}
>
  {#if app.theme.choice === 'light'}<Sun />{:else if app.theme.choice === 'dark'}<Moon />{:else}<Monitor />{/if}
</IconButton>
