<script lang="ts">
  /** The menu of the open key. */
  import { Printer } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';
  import { getApp } from '../../context/app.svelte.ts';
  import type { Deletion } from '../history/deletion/deletion.svelte.ts';
  import { itemMenu } from '../menus/item-menu.ts';
  import MenuItems from '../menus/MenuItems.svelte';
  import MenuContent from '../../ui/MenuContent.svelte';
  import MenuTrigger from '../../ui/MenuTrigger.svelte';
  import type { Entry } from './entry/entry.svelte.ts';
  import { t } from './messages.ts';
  import { hasPathInTitle } from './title/row-title.ts';

  interface Props {
    entry: Entry;
    deletion: Deletion;
    onPrint: () => void;
  }
  let { entry, deletion, onPrint }: Props = $props();

  const app = getApp();
  const name = $derived({ bucket: entry.bucket, key: entry.key });
  const canPrint = $derived(entry.read !== null && !entry.binary);
  const TESTIDS: Readonly<Record<string, string>> = {
    print: 'print-key',
    label: 'print-label',
    rename: 'move-key',
    delete: 'delete-key',
  };
  /** The page and the list offer the other actions to the palette under longer names. */
  const IN_PALETTE = ['duplicate', 'favourite', 'copy-link', 'download', 'replace-file', 'keep-local'];
  const menuOf = itemMenu();
  const { contentType } = $derived(entry);
  const isStored = $derived(entry.current !== null);
  const hasPath = $derived(hasPathInTitle(entry));
  const items = $derived.by(() => {
    const extras = canPrint ? [{ id: 'print', icon: Printer, label: t('print'), run: onPrint }] : [];
    const item = { ...name, isFolder: false, ...(hasPath && { title: name.key }) };
    return isStored ? menuOf([item], { contentType, extras, remove: () => deletion.ask(name) }) : extras;
  });

  $effect(() =>
    app.actions.offerGroup(
      t('commandGroup'),
      items.filter(({ id }) => IN_PALETTE.includes(id)),
    ),
  );
</script>

<DropdownMenu.Root>
  <MenuTrigger label={t('more')} disabled={items.length === 0} data-testid="editor-menu" />
  <MenuContent>
    <MenuItems {items} testidOf={(id) => TESTIDS[id]} />
  </MenuContent>
</DropdownMenu.Root>
