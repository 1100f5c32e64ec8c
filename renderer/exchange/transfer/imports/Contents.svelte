<script lang="ts">
  /** The numbers of notes, pictures, files, records and tables in an import. */
  import { File, FileText, Image, Rows3, Table2 } from '@lucide/svelte';
  import type { FileImport } from '../../../../main/contract/index.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { formatSize } from '../../../ui/format/size.ts';
  import { t } from './messages.ts';
  import { folderName } from '../../../client/folder-names.ts';

  const FOLDERS_NAMED = 5;
  const ICONS = { notes: FileText, pictures: Image, files: File, records: Rows3, tables: Table2 };
  const KINDS = ['notes', 'pictures', 'files', 'records', 'tables'] as const;

  let { of }: { of: FileImport } = $props();
  const counts = $derived({ ...of.counts, tables: of.tables.length });
  const kinds = $derived(KINDS.filter((kind) => counts[kind] > 0));
  const others = $derived(of.otherBuckets ?? []);

  function namesOf(folders: readonly string[]): string {
    const name = folders.slice(0, FOLDERS_NAMED).map(visible).join(', ');
    return folders.length > FOLDERS_NAMED ? t('nameAndMore', { name, count: folders.length - FOLDERS_NAMED }) : name;
  }
</script>

{#if kinds.length > 0}
  <ul>
    {#each kinds as kind (kind)}
      {const Icon = $derived(ICONS[kind])}
      <li class="inline-s" data-testid="import-count">
        <Icon size={16} aria-hidden="true" />{t(kind, { count: counts[kind] })}
      </li>
    {/each}
    <li class="muted inline-s small-print">{t('size', { size: formatSize(counts.bytes) })}</li>
  </ul>
  {#if counts.tables > 0}
    <p class="muted small-print" data-testid="import-tables">
      {t('tableFolders', { count: counts.tables, names: namesOf(of.tables.map(folderName)) })}
    </p>
  {/if}
  {#if others.length > 0}
    <p class="muted small-print" data-testid="import-other-folders">
      {t('otherFolders', { count: others.length, names: namesOf(others) })}
    </p>
  {/if}
{/if}

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-4);
    font-weight: var(--weight-medium);
  }
  li :global(svg) {
    color: var(--text-muted);
  }
  .muted {
    font-weight: normal;
    overflow-wrap: anywhere;
  }
</style>
