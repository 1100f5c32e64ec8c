<script lang="ts">
  /** The person who comes in with this device. Optional; an earlier name is there already. */
  import Field from '../../ui/Field.svelte';
  import type { Welcome } from './team.svelte.ts';

  interface Props {
    welcome: Welcome;
    /** The writing goes on here. */
    isNext?: boolean;
  }
  let { welcome, isNext = false }: Props = $props();
</script>

<Field
  label="Your name"
  bind:value={welcome.person}
  placeholder="Anna Berg"
  hint="Optional. Your team sees it beside what you write."
  error={welcome.personError}
  disabled={welcome.busy}
  data-testid="welcome-person"
  {@attach (field: HTMLInputElement) => {
    if (isNext) field.focus();
  }}
/>
