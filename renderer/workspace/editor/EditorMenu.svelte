<script lang="ts">
  /** The menu of the open key. */
  import { CodeXml, FileType, Printer } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';
  import { getApp } from '../../context/app.svelte.ts';
  import type { Deletion } from '../history/deletion/deletion.svelte.ts';
  import { itemMenu } from '../menus/item-menu.ts';
  import { present } from '../menus/menu-item.ts';
  import MenuItems from '../menus/MenuItems.svelte';
  import MenuContent from '../../ui/MenuContent.svelte';
  import MenuTrigger from '../../ui/MenuTrigger.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import { focusFirstOf } from '../../ui/keyboard/focus.ts';
  import ContentTypeSelect from './ContentTypeSelect.svelte';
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
  const isText = $derived(entry.read !== null && !entry.binary);
  const TESTIDS: Readonly<Record<string, string>> = {
    print: 'print-key',
    label: 'print-label',
    rename: 'move-key',
    delete: 'delete-key',
  };
  /** The page and the list offer the other actions to the palette under longer names. */
  const IN_PALETTE = ['duplicate', 'favourite', 'copy-link', 'download', 'replace-file', 'keep-local', 'content-type'];
  const menuOf = itemMenu();
  const { contentType } = $derived(entry);
  const isStored = $derived(entry.current !== null);
  const hasPath = $derived(hasPathInTitle(entry));
  const sourceAction = () => app.actions.available.find(({ id }) => id === 'form-or-source');
  /** A boolean, because offering `items` to the palette changes the available actions. */
  const hasSource = $derived(sourceAction() !== undefined);
  let togglesSource = false;
  let choosesType = $state(false);
  const items = $derived.by(() => {
    const extras = present([
      isText && { id: 'print', icon: Printer, label: t('print'), run: onPrint },
      hasSource && { id: 'source', icon: CodeXml, label: t('formOrSource'), run: () => (togglesSource = true) },
      isText &&
        !entry.readOnly &&
        !app.isPhone && {
          id: 'content-type',
          needs: 'editor',
          icon: FileType,
          label: t('changeContentType'),
          run: () => (choosesType = true),
        },
    ]);
    const item = { ...name, isFolder: false, ...(hasPath && { title: name.key }) };
    return isStored ? menuOf([item], { contentType, extras, remove: () => deletion.ask(name) }) : extras;
  });

  $effect(() =>
    app.actions.offerGroup(
      t('commandGroup'),
      // The view of a binary file offers its own command to save it.
      items.filter(({ id }) => IN_PALETTE.includes(id) && !(id === 'download' && entry.binary)),
    ),
  );

  /** The switch waits for the menu to close, because it may send the focus to an invalid input. */
  function onCloseAutoFocus(event: Event): void {
    if (!togglesSource) return;
    togglesSource = false;
    event.preventDefault();
    focusFirstOf('[data-open-page]');
    sourceAction()?.run();
  }
</script>

<DropdownMenu.Root>
  <MenuTrigger label={t('more')} disabled={items.length === 0} data-testid="editor-menu" />
  <MenuContent {onCloseAutoFocus}>
    <MenuItems {items} testidOf={(id) => TESTIDS[id]} />
  </MenuContent>
</DropdownMenu.Root>
{#if choosesType && !entry.readOnly}
  <Dialog open title={t('contentType')} description={t('contentTypeHint')} onClose={() => (choosesType = false)}>
    <ContentTypeSelect {entry} />
    {#snippet footer()}
      <Button variant="primary" onclick={() => (choosesType = false)}>{t('done')}</Button>
    {/snippet}
  </Dialog>
{/if}
