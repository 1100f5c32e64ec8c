<script lang="ts">
  import { declaredKind } from '../../../../main/shared/fields/column-types.ts';
  import Icon from '../../../ui/Icon.svelte';

  let { kind, size }: { kind: string; size: number } = $props();
  const d = $derived(declaredKind(kind).icon);
</script>

{#key d}<Icon icon={{ node: [['path', { d }]] }} {size} />{/key}
