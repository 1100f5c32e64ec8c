<script lang="ts">
  /**
   * The page of a new note, checklist or row while its title is typed. The title is the key, so nothing is written until
   * the cursor leaves it. If no kind was chosen, a folder of rows gets a row with the same fields.
   */
  import { ArrowLeft } from '@lucide/svelte';
  import { onDestroy, untrack } from 'svelte';
  import type { KeyName } from '../../../main/contract/index.ts';
  import { titleOf } from '../../../main/shared/links/targets.ts';
  import { storedTitle, visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { displayMessageOf } from '../../client/client.ts';
  import { folderName, visibleFolder } from '../../client/folder-names.ts';
  import { FIRST_FOLDER, typedTitle, validateName } from '../../client/key-name.ts';
  import { fieldsIn, isAmongRecords, recordTemplate } from '../../content/forms/record-template.ts';
  import { kindOfName } from '../../content/forms/templates.ts';
  import { NoteView } from '../../content/notes/note-view.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import type { KeyKind } from '../../context/overlays.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import { pushCreation } from '../../context/undo/own-writes.ts';
  import Button from '../../ui/controls/Button.svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { notify } from '../../ui/feedback/notices.ts';
  import Message from '../../ui/Message.svelte';
  import { preventDefault } from '../../ui/prevent-default.ts';
  import { t as editorText } from '../editor/messages.ts';
  import { noteBar } from '../editor/text/text-chunks.ts';
  import { getTypedAhead, offerUnsaved } from '../editor/text/typed-ahead.ts';
  import { t } from './messages.ts';
  import { chooseKey, columnsOf, firstText, saveItem, type ItemRequest } from './new-item.ts';

  interface Props {
    /** The buckets that are offered for a note that starts outside a folder. */
    noteFolders: readonly string[];
  }
  let { noteFolders }: Props = $props();

  const app = getApp();
  const typedAhead = getTypedAhead();
  const { overlays, client } = app;
  const NEIGHBOURS = 20;
  const NO_NEIGHBOURS = { record: '{}', areRecords: false, labels: [] as readonly string[] };

  let neighbours = $state.raw(NO_NEIGHBOURS);
  let chosenFolder = $state(FIRST_FOLDER);
  const folders = $derived([...new Set([FIRST_FOLDER, ...noteFolders.map(folderName)])]);
  /** The target folder can change while this page is open. The typed title is kept. */
  const { newKeyBucket: bucket, newKeyPath: path, newKeyTemplate: template } = $derived(overlays);
  const title = $derived(typedTitle(overlays.newKeyTitle));
  const kind = $derived(kindOf(title));
  const folder = $derived(bucket === '' ? { name: chosenFolder } : { bucket });
  const request = $derived<ItemRequest>({ folder, path, title, kind, template, emptyRow: neighbours.record });
  const fields = $derived(kind === 'record' ? [...neighbours.labels, ...fieldsIn(neighbours.record)] : []);
  const titleError = $derived(title === '' ? null : validateName('key', storedTitle(title)));

  /** The last request whose title was found to be taken, and the item that has it. */
  let taken = $state.raw<(ItemRequest & { readonly holder: KeyName }) | null>(null);
  const holder = $derived(taken?.title === title && taken.folder === folder ? taken.holder : undefined);
  const isValid = $derived(titleError === null && holder === undefined);

  let titleField = $state<HTMLTextAreaElement>();
  let phase: 'typing' | 'creating' | 'cancelled' = 'typing';
  let isClosed = false;
  /** The text that was typed below the title before a failed attempt. */
  let typedText = $state('');

  let neighboursLoaded = Promise.resolve();
  $effect(() => {
    const [of, prefix] = [bucket, path];
    neighboursLoaded = untrack(() => loadNeighbours(of, prefix));
  });

  function kindOf(typed: string): KeyKind {
    if (overlays.newKeyTemplate !== null) return 'note';
    const wanted = overlays.newKeyKind ?? (neighbours.areRecords ? 'record' : 'note');
    return wanted === 'note' ? kindOfName(typed) : wanted;
  }

  async function loadNeighbours(of: string, prefix: string): Promise<void> {
    neighbours = NO_NEIGHBOURS;
    if (of === '') return;
    const [page, columns] = await Promise.all([
      client.rows({ bucket: of, limit: NEIGHBOURS, ...(prefix !== '' && { prefix }) }).catch(() => null),
      columnsOf(client, of),
    ]);
    if (page === null || of !== overlays.newKeyBucket || prefix !== overlays.newKeyPath) return;
    const labels = columns.flatMap(({ label, deleted, role }) => (deleted === true || role === 'body' ? [] : [label]));
    const areRecords = labels.length > 0 || isAmongRecords(page.rows, page.others);
    neighbours = { record: recordTemplate(page.rows, columns), areRecords, labels };
  }

  /** Navigating away closes the page. Compare URLs, because a route event can arrive after the page has opened. */
  const address = untrack(() => hrefOf(app.router.route));
  $effect(() => {
    if (hrefOf(app.router.route) !== address) untrack(() => overlays.close());
  });

  /** A copy of the request, because derived state must not be read after the page has closed. */
  let unsaved: ItemRequest | undefined;
  $effect(() => void (unsaved = title + typedText !== '' && isValid ? request : undefined));

  // A teardown sees the state from before the change that caused it.
  onDestroy(() => queueMicrotask(onClosed));

  /** Leaving the page saves a typed title, unless New takes it to another folder or kind. */
  function onClosed(): void {
    isClosed = true;
    if (overlays.open === 'new-key' && app.router.route.screen !== 'keys') overlays.close();
    if (phase !== 'typing' || unsaved === undefined || app.isReader) return;
    if (overlays.open !== 'new' && overlays.open !== 'new-key') void attempt(unsaved);
  }

  /** Moves the cursor from the title to the text. */
  async function begin(allowsNamesake = false): Promise<void> {
    if (titleError !== null || phase !== 'typing') return;
    phase = 'creating';
    const typed = request;
    typedAhead.begin({ bucket, key: storedTitle(title || t('untitled')) }, typedText);
    typedText = '';
    if (kind === 'record' || overlays.newKeyKind === null) await neighboursLoaded;
    if (await attempt({ ...typed, kind: kindOf(typed.title), emptyRow: neighbours.record, allowsNamesake })) return;
    phase = 'typing';
    if (typedAhead.hasFocus) titleField?.focus();
    typedText += typedAhead.end();
  }

  async function attempt(item: ItemRequest): Promise<boolean> {
    try {
      return await create(item);
    } catch (error) {
      const retry = { label: editorText('retry'), onClick: () => void attempt(item), isLasting: true };
      notify('error', displayMessageOf(error), isClosed ? retry : undefined);
      return false;
    }
  }

  /**
   * Opens the new item, or saves it if the page has closed. An item that has the title is never opened in its place.
   * @returns false if the title is taken, unless the user has gone on to the text or left; the title then gets a number.
   */
  async function create(item: ItemRequest): Promise<boolean> {
    const { name, holder: other } = await chooseKey(client, item);
    if (other !== undefined) {
      taken = { ...item, holder: other };
      const isWriting = await typedAhead.isTyping();
      if (!isWriting && phase !== 'typing') return false;
      notify('info', t('titleChanged', { wanted: visible(item.title), title: visible(titleOf(name.key)) }));
    }
    let text = await firstText(client, item, name);
    if (phase === 'cancelled') return false;
    if (isClosed) {
      if (phase === 'creating') typedText += typedAhead.end();
      if (item.kind === 'note') text += typedText;
      await saveItem(client, name, item.kind, text);
      if (item.kind !== 'note') offerUnsaved(name, typedText);
      // A dialog has only covered the page.
      if (hrefOf(app.router.route) === address && overlays.open !== 'new-key')
        app.router.go({ screen: 'keys', ...name });
    } else {
      typedAhead.awaitEditor(name);
      overlays.close();
      overlays.beginKey(name, item.kind, text);
      app.router.go({ screen: 'keys', ...name });
    }
    pushCreation(app, name, text);
    return true;
  }

  /** Cancelling returns the focus to this element. */
  const before = document.activeElement;
  function cancel(): void {
    phase = 'cancelled';
    overlays.close();
    if (before instanceof HTMLElement && before.isConnected) before.focus();
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || event.isComposing) return;
    event.preventDefault();
    cancel();
  }

  function ontitlekey(event: KeyboardEvent): void {
    const { key, shiftKey, isComposing } = event;
    const isAtEnd = titleField?.selectionStart === overlays.newKeyTitle.length;
    const goesDown = (key === 'Tab' || (key === 'ArrowDown' && isAtEnd)) && !shiftKey && title !== '' && isValid;
    if (isComposing || (key !== 'Enter' && !goesDown)) return;
    event.preventDefault();
    void begin();
  }

  /** A typed character starts the text, instead of running a shortcut. */
  function ontextkey(event: KeyboardEvent): void {
    if (!/^\S$/u.test(event.key) || event.ctrlKey || event.metaKey) return;
    event.stopPropagation();
    void begin();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (Esc cancels from anywhere on the page) -->
<form
  class="page pane-column"
  aria-label={t('newKind', { kind })}
  data-testid="new-page"
  {onkeydown}
  onsubmit={preventDefault(() => begin())}
>
  <div class="page-bar small-print">
    <IconButton label={t('cancel')} onclick={cancel}><ArrowLeft /></IconButton>
    {#if bucket === '' && folders.length > 1}
      <select bind:value={chosenFolder} aria-label={t('folder')} data-testid="new-key-bucket">
        {#each folders as name (name)}<option value={name}>{visible(name)}</option>{/each}
      </select>
    {:else}
      <span class="truncate">
        {bucket === '' ? chosenFolder : visibleFolder(bucket)}{path && `/${visibleTitle(path.slice(0, -1))}`}
      </span>
    {/if}
    <span aria-hidden="true">/</span>
    <span class="truncate" data-testid="new-key-kind" data-kind={kind}>{t('newKind', { kind })}</span>
  </div>
  {#if kind === 'note'}
    <div class="note-bar" inert>
      {#await noteBar() then { default: NoteBar }}
        <NoteBar note={new NoteView()} readOnly onDo={() => undefined} />
      {/await}
    </div>
  {/if}
  <div class={['sheet pane-column', kind === 'note' ? 'note-heading' : 'item-heading']}>
    <textarea
      class="page-title bare-input"
      rows="1"
      dir="auto"
      bind:this={titleField}
      bind:value={overlays.newKeyTitle}
      autocomplete="off"
      enterkeyhint="next"
      placeholder={t('untitled')}
      aria-label={t('title')}
      aria-invalid={!isValid}
      data-testid="new-key-name"
      onkeydown={ontitlekey}
      {@attach (field) => field.focus()}
    ></textarea>
    <ErrorText error={titleError} small />
    {#if holder !== undefined}
      {const href = $derived(hrefOf({ screen: 'keys', ...holder }))}
      <p class="error" role="alert" data-testid="new-key-taken">
        <Message parts={t.rich('titleTaken', { title: visible(title) })}>
          {#snippet link(text)}<a {href} onclick={() => overlays.close()}>{text}</a>{/snippet}
        </Message>
      </p>
      {#if kind === 'record'}
        <div><Button data-testid="new-key-namesake" onclick={() => begin(true)}>{t('addNamesake')}</Button></div>
      {/if}
    {/if}
    <button class="text pane-column" type="submit" data-testid="new-key-submit" onkeydown={ontextkey}>
      {typedText || t('startWriting', { kind })}
      {#if template !== null}
        <span class="small-print" data-testid="new-key-template">
          {t('template', { name: visible(titleOf(template.key)) })}
        </span>
      {/if}
      {#if fields.length > 0}
        <span class="small-print" data-testid="new-key-fields">
          {t('inheritedFields', { fields: fields.map(visible).join(', ') })}
        </span>
      {/if}
    </button>
  </div>
</form>

<style>
  .page {
    min-width: 0;
    overflow: auto;
  }
  select {
    min-width: 0;
    padding: 0;
    border: 0;
    background: none;
    color: inherit;
    font: inherit;
    field-sizing: content;
  }
  .sheet {
    flex: 1 0 auto;
    gap: var(--space-4);
  }
  .error {
    color: var(--danger);
    font-size: var(--size-s);
  }
  .text {
    flex: 1 0 auto;
    gap: var(--space-2);
    padding: 0;
    border: 0;
    background: none;
    color: var(--text-faint);
    font-size: var(--size-l);
    line-height: 1.5;
    text-align: start;
    cursor: text;
  }
</style>
