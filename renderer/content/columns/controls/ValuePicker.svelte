<script lang="ts" module>
  /** The text that a closed picker hands to the one that `onReopen` has opened. */
  let returnedText: string | undefined;
</script>

<script lang="ts">
  /**
   * The editor of choices, people, a link or files, in a popover below `anchor`. It calls `onPick`
   * or `onPickLater` at most once, and then always `onClose`. The caller restores the focus.
   *
   * A key that ends the input closes the picker before the next key arrives, so no typing is lost or misplaced.
   */
  import { Popover } from 'bits-ui';
  import { onDestroy, tick, untrack } from 'svelte';
  import { SvelteMap } from 'svelte/reactivity';
  import type { ColumnSpec } from '../../../../main/contract/index.ts';
  import { currentChoice, renamedValue, withCurrentChoices } from '../../../../main/shared/columns/choices.ts';
  import { joinCell } from '../../../../main/shared/fields/column-types.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { displayMessageOf } from '../../../client/client.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { t as undoText } from '../../../context/undo/messages.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { compareNames } from '../../../ui/format/name-order.ts';
  import { notify } from '../../../ui/feedback/notices.ts';
  import type { FolderSchema } from '../folder-schema.svelte.ts';
  import type { LinkedRecords } from '../linked-records.svelte.ts';
  import { valueView } from '../values/value-view.ts';
  import Value from '../values/Value.svelte';
  import { addChoice } from './new-choice.ts';
  import { fileEntries } from './cell-files.ts';
  import FileChooser from './FileChooser.svelte';
  import type { LinkedRow } from './linked-row.ts';
  import { t } from './messages.ts';
  import OptionList from './OptionList.svelte';
  import {
    entriesOf,
    optionsAmong,
    peopleAmong,
    applyChoiceTicks,
    takesSeveral,
    type Commit,
    type Option,
  } from './options.ts';
  import RecordOptions from './RecordOptions.svelte';
  import { rowForNew, rowForTyped } from './typed-link.ts';
  import { currentPerson, ownPerson } from '../../../client/people.ts';

  interface Props {
    spec: ColumnSpec;
    bucket: string;
    key: string;
    value: unknown;
    anchor: HTMLElement;
    /** The text that the filter starts with. */
    typed?: string | undefined;
    schema: FolderSchema;
    links: LinkedRecords;
    /** Receives the JSON to store, or `undefined` to clear the value. */
    onPick: (written: string | undefined) => void;
    /**
     * Receives a value that waits for the member, such as a link. It resolves to `undefined` if nothing changes.
     * Returns a function that undoes the change, if there was one, and returns whether it could.
     */
    onPickLater: (written: Promise<string | undefined>) => Promise<(() => Promise<boolean> | boolean) | undefined>;
    /** Receives the Tab or Enter that closed the picker. The default action of Tab is not prevented. */
    onClose: (event?: KeyboardEvent) => void;
    /** Opens the closed picker again, because its text could not be linked. Returns false if the field is gone or busy. */
    onReopen: () => boolean;
    /** In a table, Tab leaves any picker but a list of files, and so does Enter after a typed choice. */
    isCell?: boolean;
    /** For the `aria-controls` of the element that opened the picker. */
    id?: string;
  }
  let {
    spec,
    bucket,
    key,
    value: storedValue,
    anchor,
    typed = '',
    schema,
    links,
    onPick,
    onPickLater,
    onClose,
    onReopen,
    isCell = false,
    id,
  }: Props = $props();

  const app = getApp();
  let text = $state(returnedText ?? untrack(() => typed));
  let refusedText = $state(returnedText);
  let isUploading = $state(false);
  let isEnded = false;
  onDestroy(() => (isEnded = true));

  const column = $derived(schema.column(spec.field) ?? spec);
  const value = $derived(
    spec.kind === 'person' ? renamedValue(storedValue, currentPerson) : withCurrentChoices(column, storedValue),
  );
  const isMultiple = $derived(takesSeveral(spec, value));
  const entries = $derived(spec.kind === 'file' && typeof value === 'string' ? fileEntries(value) : entriesOf(value));
  const ticks = new SvelteMap<string, boolean>();
  const chosen = $derived(applyChoiceTicks(entries, ticks));
  const self = $derived(ownPerson());
  const options = $derived.by(() => {
    const stored = [...entries, ...ticks.keys()].filter((entry) => typeof entry === 'string');
    if (spec.kind !== 'person')
      return optionsAmong([...(column.choices ?? []), ...stored], currentChoice(column, text.trim()));
    return peopleAmong(
      [...app.people.names, ...stored].toSorted(compareNames),
      { name: self, me: t('me') },
      currentPerson(text.trim()),
    );
  });

  /** @returns false if the picker has already ended. */
  function end(picked?: { readonly written: string | undefined }, event?: KeyboardEvent): boolean {
    if (isEnded) return false;
    isEnded = true;
    const close = onClose;
    if (picked !== undefined) onPick(picked.written);
    close(event);
    return true;
  }

  /** Every way out keeps the ticks, as in any list of checkboxes. */
  function finish(event?: KeyboardEvent): void {
    // Props must not be read after the picker has closed.
    if (isEnded) return;
    const isChanged = JSON.stringify(chosen) !== JSON.stringify(entries);
    const written = chosen.length === 0 ? undefined : JSON.stringify(joinCell(spec, chosen));
    end(isChanged ? { written } : undefined, event);
  }

  function addFile(link: string): boolean {
    if (isEnded) return false;
    if (!isMultiple) return end({ written: JSON.stringify(link) });
    ticks.set(link, true);
    return true;
  }

  function choose({ value: choice, isNew }: Option, event?: KeyboardEvent): void {
    const isSame = choice === value;
    if (isNew && spec.kind !== 'person') addChoice(app.undo, schema, column, choice).catch(report);
    if (!isMultiple) return void end(isSame ? undefined : { written: JSON.stringify(choice) }, event);
    ticks.set(choice, !chosen.includes(choice));
    text = '';
  }

  function commitChoice({ event, option, isTyped }: Commit): void {
    if (option === undefined || (isMultiple && (event.ctrlKey || event.metaKey))) return finish(event);
    const staysOpen = event.key === 'Enter' && !(isCell && isTyped);
    if (!isMultiple || staysOpen) return choose(option, event);
    // Tab after Enter leaves the tick as Enter set it, and typing a choice that the cell has does not remove it.
    if (!chosen.includes(option.value) && (isTyped || !ticks.has(option.value))) choose(option);
    finish(event);
  }

  /** The listed records may be those of an earlier text, so a typed text is searched again. */
  function commitLink(folder: string, { event, option, isTyped }: Commit): void {
    if (isTyped) link(folder, findRow(folder, text), event);
    else if (option === undefined) finish(event);
    else link(folder, ensureRow(folder, option), event);
  }

  /** After a failure, a toast leads back to the text. The picker stays closed, because the user may be typing on. */
  function findRow(folder: string, title: string): Promise<LinkedRow | undefined> {
    const openPicker = onReopen;
    const onClick = (): void => {
      if (!openPicker()) return notify('info', t('fieldClosed'));
      returnedText = title;
      void tick().then(() => (returnedText = undefined));
    };
    return rowForTyped(app, folder, title).catch(
      (error: unknown) =>
        void notify('error', displayMessageOf(error), { label: t('editLink'), onClick, isLasting: true }),
    );
  }

  function ensureRow(folder: string, { value: chosenValue, isNew }: Option): Promise<LinkedRow | undefined> {
    if (!isNew) return Promise.resolve({ key: chosenValue });
    return rowForNew(app, folder, chosenValue).catch((error: unknown) => void report(error));
  }

  function link(folder: string, finding: Promise<LinkedRow | undefined>, event?: KeyboardEvent): void {
    // Props must not be read after the picker has closed.
    const [records, before] = [links, value];
    const linking = onPickLater(
      finding
        .then((row) => row && records.ensureRecordId(folder, row.key))
        .then(
          (id) => (id === undefined || id === before ? undefined : JSON.stringify(id)),
          (error: unknown) => void report(error),
        ),
    );
    void Promise.all([finding, linking]).then(([row, unlink]) => {
      if (row?.creation === undefined) return;
      const { text: message, undo } = row.creation;
      // A row stays as long as its link does.
      const undoBoth = async (): Promise<void> => ((await unlink?.()) === false ? undefined : undo());
      notify('success', message, { label: undoText('undo'), onClick: () => void undoBoth() });
    });
    end(undefined, event);
  }

  /** The popover is at the end of the page, so the browser's next tab stop would be far from the anchor. */
  function leaveByTab(event: KeyboardEvent & { readonly currentTarget: HTMLElement }): void {
    const stops = [...event.currentTarget.querySelectorAll('input:not([hidden]), button')];
    const hasFileList = spec.kind === 'file' && isMultiple;
    if (event.key === 'Tab' && ((isCell && !hasFileList) || event.target === stops.at(event.shiftKey ? 0 : -1)))
      finish(event);
  }

  function report(error: unknown): void {
    notify('error', displayMessageOf(error));
  }
</script>

<Popover.Root bind:open={() => true, (next) => !next && finish()}>
  <Popover.Portal>
    <Popover.Content
      {...id === undefined ? {} : { id }}
      class="popover value-picker"
      role="dialog"
      aria-label={visible(spec.label)}
      customAnchor={anchor}
      align="start"
      sideOffset={4}
      collisionPadding={12}
      strategy="fixed"
      data-testid="value-picker"
      trapFocus={false}
      onkeydown={leaveByTab}
      onOpenAutoFocus={(event) => event.preventDefault()}
      onCloseAutoFocus={(event) => event.preventDefault()}
    >
      {#if spec.kind === 'file'}
        <FileChooser
          record={{ bucket, key }}
          entries={chosen.filter((entry) => typeof entry === 'string')}
          {isMultiple}
          bind:isUploading
          onStored={addFile}
          onDone={() => finish()}
          onRemove={(entry) => ticks.set(entry, false)}
        />
      {:else if spec.kind === 'link'}
        {const { folder } = $derived(spec)}
        {const linked = $derived(typeof value === 'string' ? links.get(value) : null)}
        {#if folder === undefined}
          <p class="small-print">{t('noFolder')}</p>
        {:else}
          <RecordOptions
            {folder}
            bind:text
            bind:refusedText
            linked={linked?.bucket === folder ? linked.key : undefined}
            onChoose={(record) => link(folder, ensureRow(folder, record))}
            onCommit={(commit) => commitLink(folder, commit)}
          />
        {/if}
      {:else}
        <OptionList
          label={t(spec.kind === 'person' ? 'findPerson' : 'findChoice')}
          bind:text
          {options}
          {isMultiple}
          hint={options.length > 0 ? undefined : t(spec.kind === 'person' ? 'noPeople' : 'noChoices')}
          isChosen={(option) => chosen.includes(option)}
          onChoose={choose}
          onCommit={commitChoice}
        >
          {#snippet option(one)}
            {#if one.isNew}
              {t(spec.kind === 'person' ? 'useName' : 'addChoice', { text: visible(one.value) })}
            {:else}
              <Value view={valueView(isMultiple ? [one.value] : one.value, column, links)} />
              {#if spec.kind === 'person' && one.value === self}<span class="me small-print">{t('me')}</span>{/if}
            {/if}
          {/snippet}
        </OptionList>
      {/if}
      {#if chosen.length > 0 || isMultiple}
        <footer>
          {#if chosen.length > 0}
            <Button variant="ghost" data-testid="picker-clear" onclick={() => end({ written: undefined })}>
              {t('clear')}
            </Button>
          {/if}
          {#if isMultiple}
            <Button data-testid="picker-done" busy={isUploading} onclick={() => finish()}>{t('done')}</Button>
          {/if}
        </footer>
      {/if}
    </Popover.Content>
  </Popover.Portal>
</Popover.Root>

<style>
  :global(.popover.value-picker) {
    display: flex;
    flex-direction: column;
    width: min(19rem, calc(100vw - 1.5rem));
    max-height: min(24rem, var(--bits-popover-content-available-height, 24rem));
    padding: var(--space-2);
  }
  p {
    padding: var(--space-2);
  }
  .me {
    margin-left: var(--space-1);
    vertical-align: middle;
  }
  footer {
    display: flex;
    justify-content: end;
    gap: var(--space-2);
    margin-top: var(--space-2);
  }
</style>
