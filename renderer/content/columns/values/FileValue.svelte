<script lang="ts">
  import { Paperclip } from '@lucide/svelte';
  import { linkedFileName } from '../../../../main/shared/fields/kinds/file.ts';
  import type { FieldLink } from '../../../../main/shared/links/field-links.ts';
  import { visible } from '../../../../main/shared/visible.ts';

  let { file }: { file: FieldLink } = $props();
</script>

<span><Paperclip size={13} aria-hidden="true" />{visible(linkedFileName(file))}</span>

<style>
  span:not(:last-child) {
    margin-right: var(--space-2);
  }
  span :global(svg) {
    display: inline;
    margin-right: var(--space-1);
    color: var(--text-muted);
    vertical-align: -0.125em;
  }
</style>
