<script lang="ts">
  /**
   * The blank page for a new note, checklist or row. It asks only for the title, and writes nothing before that is
   * confirmed. If no kind was chosen, a folder of rows gets a row with the same fields.
   */
  import { Braces, CornerDownLeft, FileText, ListChecks, Rows3 } from '@lucide/svelte';
  import { titleOf } from '../../../main/shared/links/targets.ts';
  import { storedTitle, visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { titleColumn } from '../../../main/shared/columns/roles.ts';
  import { withField } from '../../../main/shared/fields/record.ts';
  import { untrack } from 'svelte';
  import Button from '../../ui/controls/Button.svelte';
  import { freeKey } from '../../client/free-key.ts';
  import { findSameTitleKey, titledKey } from '../../client/typed-keys.ts';
  import { fieldsIn, isAmongRecords, recordTemplate } from '../../content/forms/record-template.ts';
  import { FIRST_TEXTS, kindOfName } from '../../content/forms/templates.ts';
  import { displayMessageOf } from '../../client/client.ts';
  import { isSameKey } from '../../../main/shared/same-key.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import type { ColumnSpec, KeyName } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { FIRST_FOLDER, validateName } from '../../client/key-name.ts';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { notify } from '../../ui/feedback/notices.ts';
  import { pushCreation } from '../../context/undo/own-writes.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import { getTypedAhead } from '../editor/text/typed-ahead.ts';
  import type { KeyKind } from '../../context/overlays.svelte.ts';
  import { t } from './messages.ts';
  import Message from '../../ui/Message.svelte';
  import { preventDefault } from '../../ui/prevent-default.ts';
  import { bucketOfTyped, folderName, visibleFolder } from '../../client/folder-names.ts';

  const app = getApp();
  const typedAhead = getTypedAhead();
  const { overlays } = app;
  const NEIGHBOURS = 20;
  const UNTITLED = 'Untitled'; // eslint-disable-line ringleaf/no-bare-text -- stored as the key
  const NO_NEIGHBOURS = { record: '{}', areRecords: false, labels: [] as readonly string[] };

  /** The target folder can change while this page is open. The typed title is kept. */
  const inBucket = $derived(overlays.newKeyBucket);
  /** Outside a folder, the page asks for the folder's name. */
  let bucket = $derived(inBucket || FIRST_FOLDER);
  const title = $derived(overlays.newKeyTitle);
  let tried = $state(false);
  let isBeginning = false;
  let titleField = $state<HTMLInputElement>();
  /** The last title that was found to be taken, and the key that has it. */
  let taken = $state.raw<{ readonly wanted: KeyName; readonly holder: KeyName } | null>(null);
  /** The typed name in NFC, the form in which members store names. */
  const asked = $derived({ bucket: bucket.normalize('NFC'), key: overlays.newKeyPath + storedTitle(title) });
  const isTaken = $derived(taken !== null && isSameKey(taken.wanted, asked));
  const chosen = $derived(overlays.newKeyKind);
  let neighbours = $state.raw(NO_NEIGHBOURS);
  const source = $derived(overlays.newKeyTemplate);
  const kind = $derived(kindOf(chosen, source));

  const fields = $derived(kind === 'record' ? [...neighbours.labels, ...fieldsIn(neighbours.record)] : []);

  const icons = { note: FileText, checklist: ListChecks, record: Rows3, json: Braces } as const satisfies Record<
    KeyKind,
    unknown
  >;
  const Icon = $derived(icons[kind]);
  const bucketFault = $derived(validateName('bucket', bucket));
  const titleFault = $derived(title === '' ? null : validateName('key', storedTitle(title)));

  $effect(() => {
    const [of, prefix] = [overlays.newKeyBucket, overlays.newKeyPath];
    untrack(() => void loadNeighbours(of, prefix));
  });

  function kindOf(picked: KeyKind | null, template: typeof source): KeyKind {
    if (template !== null) return 'note';
    const wanted = picked ?? (neighbours.areRecords ? 'record' : 'note');
    return wanted === 'note' ? kindOfName(title) : wanted;
  }

  async function loadNeighbours(of: string, prefix: string): Promise<void> {
    neighbours = NO_NEIGHBOURS;
    if (of === '') return;
    const [page, { columns }] = await Promise.all([
      app.client.rows({ bucket: of, limit: NEIGHBOURS, ...(prefix !== '' && { prefix }) }).catch(() => null),
      app.client.schema({ bucket: of }).catch(() => ({ columns: [] })),
    ]);
    if (page === null || of !== overlays.newKeyBucket || prefix !== overlays.newKeyPath) return;
    const labels = columns.flatMap(({ label, deleted, role }) => (deleted === true || role === 'body' ? [] : [label]));
    const areRecords = labels.length > 0 || isAmongRecords(page.rows, page.others);
    neighbours = { record: recordTemplate(page.rows, columns), areRecords, labels };
  }

  /** Navigating away cancels the page. Compare URLs, because a route event can arrive after the page has opened. */
  const address = untrack(() => hrefOf(app.router.route));
  $effect(() => {
    if (hrefOf(app.router.route) !== address) untrack(() => overlays.close());
  });

  async function begin(): Promise<void> {
    tried = true;
    if (bucketFault !== null || titleFault !== null || isBeginning) return;
    const typed = title === '' ? { ...asked, key: asked.key + UNTITLED } : asked;
    // The page may close while this waits, and its derived state with it.
    const picked = chosen;
    const typedTitle = title;
    isBeginning = true;
    typedAhead.begin(typed);
    const wanted = inBucket === '' ? await inTypedFolder(typed) : typed;
    if (wanted === null) {
      isBeginning = false;
      return typedAhead.end();
    }
    const isRow = kindOf(picked, overlays.newKeyTemplate) === 'record';
    const titled = isRow ? await titledRow(wanted.bucket, typedTitle.trim()) : undefined;
    if (titled !== undefined) return open(titled.name, 'record', titled.text);
    const [free, namesake] = await Promise.all([
      freeKeyFor(wanted),
      findSameTitleKey(app.client, wanted, isRow).catch(() => undefined),
    ]);
    const key =
      namesake !== undefined && free === wanted.key ? await freeKeyFor({ ...wanted, key: `${free} 2` }) : free;
    const holder = { ...wanted, key: namesake ?? wanted.key };
    const isRefused = typedTitle !== '' && key !== wanted.key && !(await continueUnderFreeTitle(typed, holder, key));
    const name = { bucket: wanted.bucket, key };
    const firstKind = kindOf(picked, overlays.newKeyTemplate);
    open(name, firstKind, isRefused ? null : await firstText(name, firstKind));
  }

  async function addNamesake(table: string): Promise<void> {
    open({ bucket: table, key: overlays.newKeyPath + titledKey(title.trim()) }, 'record', await newRow(table));
  }

  async function newRow(table: string): Promise<string | null> {
    const { columns } = await app.client.schema({ bucket: table }).catch(() => ({ columns: [] }));
    return rowWithDefaults(columns);
  }

  /** Returns `null` after reporting an error. */
  async function rowWithDefaults(columns: readonly ColumnSpec[]): Promise<string | null> {
    if (columns.every((column) => column.default === undefined)) return neighbours.record;
    try {
      const { withDefaults } = await import('../../content/columns/defaults/new-row.ts');
      return withDefaults(neighbours.record, columns);
    } catch (error) {
      notify('error', displayMessageOf(error));
      return null;
    }
  }

  /** Stays on the blank page if `text` is `null`. */
  function open(name: KeyName, firstKind: KeyKind, text: string | null | undefined): void {
    isBeginning = false;
    if (overlays.open !== 'new-key' || text === null) return typedAhead.end();
    typedAhead.rename(name);
    overlays.close();
    overlays.beginKey(name, firstKind, text);
    pushCreation(app, name, text ?? FIRST_TEXTS[firstKind]);
    app.router.go({ screen: 'keys', ...name });
  }

  /** `undefined` unless the table has a title column, in which titles may repeat. */
  async function titledRow(table: string, typed: string): Promise<{ name: KeyName; text: string | null } | undefined> {
    const { columns } = await app.client.schema({ bucket: table }).catch(() => ({ columns: [] }));
    const column = titleColumn(columns);
    if (column === undefined) return undefined;
    const name = { bucket: table, key: overlays.newKeyPath + titledKey(typed || UNTITLED) };
    const row = await rowWithDefaults(columns);
    return { name, text: row === null ? null : withField(row, column.field, JSON.stringify(typed)) };
  }

  function freeKeyFor(name: KeyName): Promise<string> {
    return freeKey({ keys: (params) => app.client.keys({ ...params, here: true }) }, name.bucket, name.key).catch(
      () => name.key,
    );
  }

  /** Replaces the typed name of a folder by its bucket. Returns `null` after reporting an error. */
  async function inTypedFolder({ bucket: folder, key }: KeyName): Promise<KeyName | null> {
    try {
      return { bucket: await bucketOfTyped(folder, app.client.claimFolder), key };
    } catch (error) {
      notify('error', displayMessageOf(error));
      return null;
    }
  }

  /** `undefined` starts with the blank text of the kind. `null` if the template cannot be read. */
  async function firstText(name: KeyName, firstKind: KeyKind): Promise<string | null | undefined> {
    const template = overlays.newKeyTemplate;
    if (template === null) return firstKind === 'record' ? newRow(name.bucket) : undefined;
    try {
      const { fillTemplate } = await import('../../content/templates/fill-template.ts');
      const text = await fillTemplate(app.client, template, name, new Date());
      if (text === null) notify('error', t('templateGone'));
      return text;
    } catch (error) {
      notify('error', t('templateFailed', { reason: displayMessageOf(error) }));
      return null;
    }
  }

  /**
   * Handles a title that is taken; the existing record is never opened in its place. If the user is already typing the
   * body, returns true to continue under the free title. Otherwise the user has to pick another title.
   */
  async function continueUnderFreeTitle(wanted: KeyName, holder: KeyName, free: string): Promise<boolean> {
    taken = { wanted, holder };
    const isWriting = await typedAhead.isTyping();
    if (overlays.open !== 'new-key') return false;
    if (isWriting) notify('info', t('titleChanged', { wanted: visibleTitle(wanted.key), title: visibleTitle(free) }));
    else if (typedAhead.hasFocus) titleField?.focus();
    return isWriting;
  }

  /** Enter in the folder field moves on to the empty title instead of submitting. */
  function onfolderkey(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || event.isComposing || title !== '') return;
    event.preventDefault();
    titleField?.focus();
  }

  /** Cancelling returns the focus to this element. */
  const before = document.activeElement;
  function cancel(): void {
    overlays.close();
    if (before instanceof HTMLElement && before.isConnected) before.focus();
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== 'Escape') return;
    event.preventDefault();
    cancel();
  }

  function focusFirst(field: HTMLInputElement): void {
    field.focus();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (Esc gives the page up wherever one is on it) -->
<form class="page stack" aria-label={t('newPage')} data-testid="new-page" {onkeydown} onsubmit={preventDefault(begin)}>
  {#if inBucket === ''}
    <label class="folder">
      <span>{t('folder')}</span>
      <input
        bind:value={bucket}
        onkeydown={onfolderkey}
        autocomplete="off"
        spellcheck="false"
        placeholder={t('folderPlaceholder')}
        aria-invalid={tried && bucketFault !== null}
        data-testid="new-key-bucket"
        list="new-page-folders"
      />
      <datalist id="new-page-folders">
        {#each app.buckets ?? [] as name (name)}<option value={folderName(name)}></option>{/each}
      </datalist>
    </label>
    <ErrorText error={tried ? bucketFault : null} small />
  {:else}
    <p class="folder">
      {visibleFolder(inBucket)}{#if overlays.newKeyPath !== ''}/{visibleTitle(overlays.newKeyPath)}{/if}
    </p>
  {/if}
  <input
    class="title"
    bind:this={titleField}
    bind:value={overlays.newKeyTitle}
    autocomplete="off"
    placeholder={t('title')}
    aria-label={t('title')}
    aria-invalid={titleFault !== null || isTaken}
    data-testid="new-key-name"
    {@attach focusFirst}
  />
  <ErrorText error={titleFault} small />
  {#if taken !== null && isTaken}
    {const href = $derived(hrefOf({ screen: 'keys', ...taken.holder }))}
    <p class="error" role="alert" data-testid="new-key-taken">
      <Message parts={t.rich('titleTaken', { title: visible(title) })}>
        {#snippet link(text)}<a {href} onclick={() => overlays.close()}>{text}</a>{/snippet}
      </Message>
    </p>
    {#if kind === 'record'}
      {const table = $derived(taken.holder.bucket)}
      <div><Button data-testid="new-key-namesake" onclick={() => addNamesake(table)}>{t('addNamesake')}</Button></div>
    {/if}
  {/if}
  <p class="small-print inline-s" data-testid="new-key-kind" data-kind={kind}>
    <Icon size={15} aria-hidden="true" />{t('newKind', { kind })}
  </p>
  {#if source !== null}<p class="small-print" data-testid="new-key-template">
      {t('template', { name: visible(titleOf(source.key)) })}
    </p>{/if}
  {#if fields.length > 0}<p class="small-print" data-testid="new-key-fields">
      {t('inheritedFields', { fields: fields.map(visible).join(', ') })}
    </p>{/if}
  <div class="go">
    <Button variant="primary" type="submit" data-testid="new-key-submit">
      {t('startWriting')}
      <CornerDownLeft aria-hidden="true" />
    </Button>
    <Button variant="ghost" onclick={cancel}>{t('cancel')}</Button>
  </div>
</form>

<style>
  .page {
    align-content: start;
    min-width: 0;
    min-height: 0;
    padding: var(--space-5);
    overflow: auto;
  }
  .folder {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .folder input {
    flex: 0 1 16rem;
    min-width: 0;
    height: var(--control-height);
    padding: 0 var(--space-2);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    color: var(--text);
  }
  .title {
    width: 100%;
    padding: 0;
    border: 0;
    outline: none;
    background: none;
    box-shadow: none;
    font-size: var(--size-2xl);
    font-weight: var(--weight-strong);
  }
  .title::placeholder {
    color: var(--text-faint);
  }
  .error {
    color: var(--danger);
    font-size: var(--size-s);
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    .page {
      padding: var(--space-4) var(--space-3);
    }
    .title {
      min-height: var(--control-height);
    }
  }
  .go {
    display: flex;
    gap: var(--space-2);
    padding-top: var(--space-3);
  }
</style>
