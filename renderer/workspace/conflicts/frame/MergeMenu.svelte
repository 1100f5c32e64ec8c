<script lang="ts">
  /** The actions that answer several questions at once. */
  import { FileCheck, RotateCcw } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';
  import MenuContent from '../../../ui/MenuContent.svelte';
  import MenuTrigger from '../../../ui/MenuTrigger.svelte';
  import { present } from '../../menus/menu-item.ts';
  import MenuItems from '../../menus/MenuItems.svelte';
  import { isSaveShortcut } from '../merge-keys.ts';
  import { getMerge } from '../merge.svelte.ts';
  import { t } from '../messages.ts';
  import { answersFrom } from '../model/questions.ts';
  import Authors from '../questions/Authors.svelte';
  import WholeVersionDialog from './WholeVersionDialog.svelte';

  const merge = getMerge();
  let isChoosingVersion = $state(false);

  /** The versions that answer an open question. A deletion would discard the other answers too. */
  const answering = $derived.by(() => {
    const { model, resolution } = merge;
    if (model === null || merge.openCount === 0) return [];
    return model.columns.flatMap(({ deleted }, column) =>
      deleted || Object.keys(answersFrom(model, resolution.choices, column)).length === 0 ? [] : [column],
    );
  });
  const items = $derived(
    present([
      { id: 'whole-version', icon: FileCheck, label: t('wholeVersionOpen'), run: () => (isChoosingVersion = true) },
      merge.touched && { id: 'start-over', icon: RotateCcw, label: t('startOver'), run: () => merge.startOver() },
    ]),
  );

  /** The button has the focus after the menu closes, and would take Ctrl+Enter for Enter. */
  function saveOnShortcut(event: KeyboardEvent): void {
    if (!isSaveShortcut(event)) return;
    event.preventDefault();
    void merge.save();
  }
</script>

<DropdownMenu.Root>
  <MenuTrigger label={t('moreActions')} data-testid="merge-menu" onkeydown={saveOnShortcut} />
  <MenuContent>
    {#if answering.length > 0}
      <DropdownMenu.Group>
        <DropdownMenu.GroupHeading><p class="fine-print">{t('answerFrom')}</p></DropdownMenu.GroupHeading>
        {#each answering as column (column)}
          <DropdownMenu.Item class="menu-item" data-testid="merge-take-all" onSelect={() => merge.answerFrom(column)}>
            <Authors columns={[column]} />
          </DropdownMenu.Item>
        {/each}
      </DropdownMenu.Group>
      <DropdownMenu.Separator class="menu-line" />
    {/if}
    <MenuItems {items} />
  </MenuContent>
</DropdownMenu.Root>
{#if isChoosingVersion}<WholeVersionDialog onClose={() => (isChoosingVersion = false)} />{/if}

<style>
  p {
    padding: var(--space-1) var(--space-3);
  }
</style>
