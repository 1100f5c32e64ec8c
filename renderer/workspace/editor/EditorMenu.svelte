<script lang="ts">
  /** The rarer actions of the open key. */
  import { Ellipsis, FolderInput, Printer, QrCode, Trash2 } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';
  import { languageOf } from '../../../main/shared/content-type.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import type { Deletion } from '../history/deletion/deletion.svelte.ts';
  import type { Entry } from './entry.svelte.ts';
  import { t } from './messages.ts';
  import { hasPathInTitle } from './row-title.ts';

  interface Props {
    entry: Entry;
    deletion: Deletion;
    onPrint: () => void;
  }
  let { entry, deletion, onPrint }: Props = $props();

  const app = getApp();
  const name = $derived({ bucket: entry.bucket, key: entry.key });
  const canPrint = $derived(entry.read !== null && !entry.binary);
  const canChange = $derived(entry.current !== null && !app.isReader);

  function move(): void {
    app.moves.openDialog({ ...name, isFolder: false, ...(hasPathInTitle(entry) && { title: entry.key }) });
  }
</script>

{#snippet item(id: string, Icon: typeof Printer, label: string, onSelect: () => void)}
  <DropdownMenu.Item class="menu-item" data-testid={id} {onSelect}>
    <Icon size={16} aria-hidden="true" />{label}
  </DropdownMenu.Item>
{/snippet}

<DropdownMenu.Root>
  <DropdownMenu.Trigger
    class="menu-trigger"
    disabled={!canPrint && !canChange}
    aria-label={t('more')}
    title={t('more')}
    data-testid="editor-menu"
  >
    <Ellipsis size={16} aria-hidden="true" />
  </DropdownMenu.Trigger>
  <DropdownMenu.Portal disabled>
    <DropdownMenu.Content class="menu" align="end" sideOffset={4} collisionPadding={12} strategy="fixed">
      {#if canPrint}{@render item('print-key', Printer, t('print'), onPrint)}{/if}
      {#if canChange}
        {#if !app.isPhone && languageOf(entry.contentType) === 'json'}
          {@render item('print-label', QrCode, t('printLabel'), () => app.overlays.showLabels(name.bucket, [name.key]))}
        {/if}
        {@render item('move-key', FolderInput, t('move'), move)}
        {@render item('delete-key', Trash2, t('delete'), () => deletion.ask(name))}
      {/if}
    </DropdownMenu.Content>
  </DropdownMenu.Portal>
</DropdownMenu.Root>
