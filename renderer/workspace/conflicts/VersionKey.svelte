<script lang="ts">
  /** The key that takes a version. It differs between devices, so it must not look like the version's name. */
  import Kbd from '../../ui/keyboard/Kbd.svelte';

  let { number }: { number: number } = $props();
</script>

{#if number <= 9}<span aria-hidden="true"><Kbd keys={[String(number)]} /></span>{/if}
