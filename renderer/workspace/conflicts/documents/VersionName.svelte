<script lang="ts">
  import ColumnLabel from '../ColumnLabel.svelte';
  import type { DocumentVersion } from './versions.ts';

  let { version }: { version: DocumentVersion } = $props();
</script>

<p class="inline-s fine-print">
  <ColumnLabel number={version.number} name={version.label} />
</p>
