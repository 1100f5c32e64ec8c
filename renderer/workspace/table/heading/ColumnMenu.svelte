<script lang="ts">
  /** The button in a column's heading, and the menu that it opens. */
  import {
    ArrowDownUp,
    ArrowDownWideNarrow,
    ArrowLeft,
    ArrowLeftToLine,
    ArrowRight,
    ArrowRightToLine,
    ArrowUpNarrowWide,
    ChevronDown,
    Eye,
    EyeOff,
    Group,
    Heading,
    PencilLine,
    Sigma,
    SlidersHorizontal,
    Trash2,
  } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';
  import { titleColumn } from '../../../../main/shared/columns/roles.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { NAME_COLUMN } from '../../../../main/shared/table/rows.ts';
  import { getColumnCommands } from './column-commands.svelte.ts';
  import { t as orderText } from '../order/messages.ts';
  import { t as viewText } from '../views/messages.ts';
  import MenuContent from '../../../ui/MenuContent.svelte';
  import { t } from './messages.ts';

  interface Props {
    name: string;
    heading: string;
    /** The column's index among the visible columns. */
    place: number;
    open: boolean;
    onSort: (isDown: boolean) => void;
    onClearSort: () => void;
    /** Restores the focus after the menu has closed, unless a dialog has taken it. */
    onLeave: () => void;
  }
  let { name, heading, place, open = $bindable(), onSort, onClearSort, onLeave }: Props = $props();

  const app = getApp();

  const commands = getColumnCommands();
  const { table } = commands;

  type Item = readonly [id: string, icon: typeof Eye, label: string, run: () => unknown];

  /** The first heading stands for the title column, if the table has one. */
  function editing(): readonly (Item | false)[] {
    const title = titleColumn(table.schema.columns)?.field;
    const field = name === NAME_COLUMN ? title : name;
    if (field === undefined) return [];
    const isText = commands.specs.some((one) => one.field === field && one.kind === 'text' && one.role !== 'body');
    return [
      ['edit', SlidersHorizontal, t('edit'), () => commands.openFor('edit', field)],
      ['rename', PencilLine, t('rename'), () => commands.openFor('rename', field)],
      field === title
        ? ['untitle', Heading, t('stopTitle'), () => commands.setTitle(null)]
        : isText && ['title', Heading, t('useAsTitle'), () => commands.setTitle(field)],
    ];
  }

  function sections(): readonly (readonly Item[])[] {
    const isField = name !== NAME_COLUMN;
    const isGrouped = table.groupBy === name;
    const left = table.columns[place - 1]?.name ?? NAME_COLUMN;
    const READING = ['sort-up', 'sort-down', 'sort-clear', 'group'];
    const all: readonly (readonly (Item | false)[])[] = [
      editing(),
      [
        ['sort-up', ArrowUpNarrowWide, t('sortUp'), () => onSort(false)],
        ['sort-down', ArrowDownWideNarrow, t('sortDown'), () => onSort(true)],
        table.order.column === name && ['sort-clear', ArrowDownUp, orderText('clearSort'), onClearSort],
        isField && [
          'group',
          Group,
          t(isGrouped ? 'ungroup' : 'group'),
          () => (table.groupBy = isGrouped ? null : name),
        ],
        isField && ['summary', Sigma, viewText('summary'), () => commands.openFor('summary', name)],
      ],
      [
        isField && ['insert-left', ArrowLeftToLine, t('insertLeft'), () => commands.open({ name: 'add', after: left })],
        ['insert-right', ArrowRightToLine, t('insertRight'), () => commands.open({ name: 'add', after: name })],
        place > 1 && ['move-left', ArrowLeft, t('moveLeft'), () => commands.move(name, place - 1)],
        isField &&
          place < table.columns.length - 1 && [
            'move-right',
            ArrowRight,
            t('moveRight'),
            () => commands.move(name, place + 1),
          ],
      ],
      [
        isField && ['hide', EyeOff, t('hide'), () => commands.hide(name)],
        commands.absent.length > 0 && ['restore', Eye, t('restoreColumns'), () => commands.open({ name: 'restore' })],
        isField && ['delete', Trash2, t('delete'), () => commands.openFor('delete', name)],
      ],
    ];
    return all
      .map((items) => items.filter((item) => item !== false).filter(([id]) => !app.isReader || READING.includes(id)))
      .filter((items) => items.length > 0);
  }

  /** The chosen item runs after the menu has closed, so that the menu does not take the focus from a dialog. */
  let chosen: (() => unknown) | undefined;

  function afterClose(event: Event): void {
    event.preventDefault();
    const run = chosen;
    chosen = undefined;
    run?.();
    onLeave();
  }
</script>

<DropdownMenu.Root bind:open>
  <DropdownMenu.Trigger
    class="column-menu quiet-button heading-button"
    aria-label={t('menu', { column: heading })}
    title={t('menuTitle')}
    data-testid="column-menu"
  >
    <ChevronDown size={14} aria-hidden="true" />
  </DropdownMenu.Trigger>
  <!-- The grid would clip the menu. -->
  <MenuContent
    to="main"
    aria-label={t('menu', { column: heading })}
    data-testid="column-menu-items"
    onCloseAutoFocus={afterClose}
  >
    {#each sections() as items, at (at)}
      {#if at > 0}<DropdownMenu.Separator class="menu-line" />{/if}
      {#each items as [id, Icon, label, run] (id)}
        <DropdownMenu.Item class="menu-item" data-testid="column-{id}" onSelect={() => (chosen = run)}>
          <Icon size={16} aria-hidden="true" />{label}
        </DropdownMenu.Item>
      {/each}
    {/each}
  </MenuContent>
</DropdownMenu.Root>
