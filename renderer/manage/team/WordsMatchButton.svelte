<script lang="ts">
  /**
   * Confirms the verification words. Another device decides when they appear, so the button is disabled at first: a
   * click that was meant for the previous content must not confirm them.
   */
  import type { ComponentProps } from 'svelte';
  import Button from '../../ui/controls/Button.svelte';

  const DISABLED_MS = 1_000;

  let { words, disabled, ...rest }: ComponentProps<typeof Button> & { words: readonly string[] } = $props();
  const shown = $derived(words.join(' '));
  let confirmable = $state<string | null>(null);
  $effect(() => {
    const next = shown;
    const timer = setTimeout(() => (confirmable = next), DISABLED_MS);
    return () => clearTimeout(timer);
  });
</script>

<Button {...rest} variant="primary" disabled={disabled === true || confirmable !== shown} />
