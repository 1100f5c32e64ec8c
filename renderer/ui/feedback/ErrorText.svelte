<script lang="ts">
  /** An error message that screen readers announce. It renders nothing without an error. */
  interface Props {
    error: string | null | undefined;
    small?: boolean;
    /** For the `aria-describedby` of an input. */
    id?: string;
    testid?: string;
  }
  let { error, small = false, id, testid }: Props = $props();
</script>

{#if error}<p {id} class={{ small }} role="alert" data-testid={testid}>{error}</p>{/if}

<style>
  p {
    color: var(--danger);
    overflow-wrap: anywhere;
  }
  .small {
    font-size: var(--size-s);
  }
</style>
