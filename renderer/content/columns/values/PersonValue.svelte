<script lang="ts">
  import { visible } from '../../../../main/shared/visible.ts';
  import Avatar from '../../../ui/people/Avatar.svelte';

  let { name }: { name: string } = $props();
</script>

<span class="face"><Avatar {name} size="small" /></span><span data-testid="chip">{visible(name)}</span>

<style>
  /* The negative margins keep a line of small text at its height. */
  .face {
    display: inline-flex;
    margin: -0.375rem 0.375rem -0.25rem 0;
    vertical-align: middle;
  }
  @media print {
    .face {
      display: none;
    }
  }
</style>
