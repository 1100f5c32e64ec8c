<script lang="ts">
  /** The icon for a kind of record, used in lists and search results. */
  import { File, FileText, Folder, Image, ListChecks, Rows3 } from '@lucide/svelte';
  import type { RecordKind } from '../../../main/shared/content-type.ts';

  interface Props {
    thing: RecordKind | 'Folder';
    size?: number;
  }
  let { thing, size = 16 }: Props = $props();
  const ICONS: Readonly<Record<RecordKind | 'Folder', typeof File>> = {
    Note: FileText,
    Checklist: ListChecks,
    Record: Rows3,
    Picture: Image,
    File,
    Folder,
  };
  const Icon = $derived(ICONS[thing]);
</script>

<Icon {size} aria-hidden="true" data-thing={thing} />
