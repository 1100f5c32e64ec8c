<script lang="ts">
  /** Shows the open dialog of the column commands, and offers the commands in the palette. */
  import { tick, untrack } from 'svelte';
  import { columnAdders } from '../../../content/columns/column-adders.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { displayMessageOf } from '../../../client/client.ts';
  import { chunk } from '../../../ui/lazy-import.ts';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { NAME_COLUMN } from '../../../../main/shared/table/rows.ts';
  import { getColumnCommands } from './column-commands.svelte.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../../client/folder-names.ts';

  interface Props {
    /** Focuses the grid. */
    onLeave: () => void;
  }
  let { onLeave }: Props = $props();

  const app = getApp();
  const commands = getColumnCommands();
  const { table, selection } = commands;
  const active = $derived(table.columns[selection.column]?.name ?? NAME_COLUMN);

  const load = chunk(() => import('./OpenDialog.svelte'));
  let OpenDialog = $state.raw<Awaited<ReturnType<typeof load>>['default']>();
  $effect(() => {
    if (commands.dialog === null || OpenDialog !== undefined) return;
    Promise.resolve(load()).then(
      (module) => (OpenDialog = module.default),
      (error: unknown) => {
        commands.dialog = null;
        notify('error', displayMessageOf(error));
      },
    );
  });

  /** Replaces `onLeave` for a dialog that a row's page has opened. */
  let leaveToPage: (() => void) | undefined;

  function close(): void {
    commands.dialog = null;
    // The dialog traps the focus until it is removed.
    void tick().then(leaveToPage ?? onLeave);
    leaveToPage = undefined;
  }

  function addFromPage(onClosed: () => void): void {
    commands.open({ name: 'add' });
    if (commands.dialog !== null) leaveToPage = onClosed;
  }

  $effect(() => {
    untrack(() => columnAdders.set(table.bucket, addFromPage));
    return () => columnAdders.delete(table.bucket);
  });

  $effect(() =>
    app.actions.offerGroup(visibleFolder(table.bucket), [
      { id: 'add-column', label: t('add'), run: () => commands.open({ name: 'add' }) },
      {
        id: 'edit-column',
        label: t('commandEdit'),
        can: () => active !== NAME_COLUMN,
        run: () => commands.openFor('edit', active),
      },
      {
        id: 'restore-columns',
        label: t('restoreColumns'),
        can: () => commands.absent.length > 0,
        run: () => commands.open({ name: 'restore' }),
      },
    ]),
  );
</script>

{#if commands.dialog !== null && OpenDialog !== undefined && table.schema.isLoaded}
  {#key commands.dialog}<OpenDialog opened={commands.dialog} onClose={close} />{/key}
{/if}
