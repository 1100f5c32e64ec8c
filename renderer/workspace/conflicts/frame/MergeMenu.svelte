<script lang="ts">
  /** The actions that answer several questions at once. */
  import { CheckCheck, FileCheck, RotateCcw } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';
  import MenuContent from '../../../ui/MenuContent.svelte';
  import MenuTrigger from '../../../ui/MenuTrigger.svelte';
  import { present } from '../../menus/menu-item.ts';
  import MenuItems from '../../menus/MenuItems.svelte';
  import { getMerge } from '../merge.svelte.ts';
  import { t } from '../messages.ts';
  import { answersFrom } from '../model/questions.ts';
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
      ...answering.map((column) => ({
        id: `answer-${column}`,
        icon: CheckCheck,
        label: t('answerFrom', { name: merge.names[column + 1] ?? '' }),
        run: () => merge.answerFrom(column),
      })),
      {
        id: 'whole-version',
        icon: FileCheck,
        label: t('wholeVersionOpen'),
        startsGroup: true,
        run: () => (isChoosingVersion = true),
      },
      merge.touched && { id: 'start-over', icon: RotateCcw, label: t('startOver'), run: () => merge.startOver() },
    ]),
  );
</script>

<DropdownMenu.Root>
  <MenuTrigger label={t('moreActions')} data-testid="merge-menu" />
  <MenuContent>
    <MenuItems {items} testidOf={(id) => (id.startsWith('answer-') ? 'merge-take-all' : undefined)} />
  </MenuContent>
</DropdownMenu.Root>
{#if isChoosingVersion}<WholeVersionDialog onClose={() => (isChoosingVersion = false)} />{/if}
