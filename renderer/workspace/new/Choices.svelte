<script lang="ts">
  /** The first step of New. Arrow keys move between the choices. */
  import {
    CalendarRange,
    Contact,
    FileInput,
    FileText,
    Folder,
    ListChecks,
    Package,
    Paperclip,
    Rows3,
    SquareKanban,
    Table2,
    Wrench,
  } from '@lucide/svelte';
  import { untrack } from 'svelte';
  import type { KeyName } from '../../../main/contract/index.ts';
  import { keyId } from '../../../main/shared/same-key.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import { getUploads } from '../../content/files/uploads.svelte.ts';
  import { isAmongRecords } from '../../content/forms/record-template.ts';
  import { findTemplates } from '../../content/templates/find-templates.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { t } from './messages.ts';
  import { READY_TABLES, type TableChoice } from './new-commands.ts';

  interface Props {
    bucket: string;
    path: string;
    isTable: boolean;
    onName: (choice: TableChoice | 'folder') => void;
  }
  let { bucket, path, isTable, onName }: Props = $props();
  const app = getApp();
  const uploads = getUploads();
  const { overlays } = app;
  const ICONS = {
    note: FileText,
    checklist: ListChecks,
    record: Rows3,
    table: Table2,
    folder: Folder,
    files: Paperclip,
    import: FileInput,
    stock: Package,
    tasks: SquareKanban,
    service: Wrench,
    bookings: CalendarRange,
    contacts: Contact,
  };
  const NEIGHBOURS = 20;
  const STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };

  let list = $state<HTMLElement>();
  /** A list of rows has no columns, but takes further rows. */
  const neighbours = liveQuery(app, async () =>
    bucket === '' ? undefined : app.client.rows({ bucket, limit: NEIGHBOURS, ...(path !== '' && { prefix: path }) }),
  );
  const takesRows = $derived(
    isTable || (neighbours.value ? isAmongRecords(neighbours.value.rows, neighbours.value.others) : false),
  );
  const templates = untrack(() => findTemplates(app.client, app.buckets ?? [], bucket));

  /** A table would not show the note, so the new page offers other folders. */
  function beginPage(kind: 'note' | 'checklist', template: KeyName | null = null): void {
    if (isTable) overlays.showNewKey('', kind);
    else overlays.showNewKey(bucket, kind, path);
    overlays.newKeyTemplate = template;
  }

  function addFiles(): void {
    overlays.close();
    uploads.choose();
  }

  function onkeydown(event: KeyboardEvent): void {
    const by = STEPS[event.key];
    if (by === undefined) return;
    const buttons = [...(list?.querySelectorAll('button') ?? [])];
    buttons.at((buttons.findIndex((one) => one === event.currentTarget) + by) % buttons.length)?.focus();
    event.preventDefault();
  }
</script>

{#snippet choice(id: keyof typeof ICONS, onclick: () => void, detail?: string)}
  {const Icon = $derived(ICONS[id])}
  <button type="button" data-testid="new-choice-{id}" data-autofocus={id === 'note' || undefined} {onclick} {onkeydown}>
    <Icon size={18} aria-hidden="true" />
    <span>
      {t(id)}
      {#if detail !== undefined}<span class="detail">{detail}</span>{/if}
    </span>
  </button>
{/snippet}

<div class="choices" bind:this={list}>
  <div class="pairs">
    {@render choice('note', () => beginPage('note'))}
    {@render choice('checklist', () => beginPage('checklist'))}
    {#if !app.isPhone}
      {@render choice('table', () => onName('table'))}
      {@render choice('folder', () => onName('folder'))}
      {@render choice('import', () => overlays.show('import'))}
    {/if}
    {#if
      uploads.place !== null && (bucket === '' || (uploads.place.bucket === bucket && uploads.place.folder === path))
    }
      {@render choice('files', addFiles)}
    {/if}
  </div>
  {#if takesRows}{@render choice('record', () => overlays.showNewKey(bucket, 'record', isTable ? '' : path))}{/if}
  {#if !app.isPhone}
    <h3>{t('readyTables')}</h3>
    {#each READY_TABLES as id (id)}{@render choice(id, () => onName(id), t(`${id}Detail`))}{/each}
  {/if}
  {#await templates then found}
    {#if found.length > 0}<h3>{t('templates')}</h3>{/if}
    {#each found as template (keyId(template))}
      <button type="button" data-testid="new-choice-template" onclick={() => beginPage('note', template)} {onkeydown}>
        <FileText size={18} aria-hidden="true" /><span>{visible(template.label)}</span>
      </button>
    {/each}
  {/await}
</div>

<style>
  .choices {
    display: grid;
    margin: calc(-1 * var(--space-2));
  }
  .pairs {
    columns: 2;
    column-gap: 0;
  }
  h3 {
    padding: var(--space-4) var(--space-2) var(--space-1);
  }
  h3,
  .detail {
    display: block;
    color: var(--text-muted);
    font-size: var(--size-s);
    font-weight: 400;
  }
  button {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    width: 100%;
    break-inside: avoid;
    min-height: var(--control-height);
    padding: var(--space-2);
    border: 0;
    border-radius: var(--radius-m);
    background: none;
    font-weight: var(--weight-medium);
    text-align: start;
    overflow-wrap: anywhere;
    cursor: pointer;
  }
  button:hover {
    background: var(--surface-hover);
  }
  button :global(svg) {
    flex: none;
    color: var(--accent);
  }
</style>
