<script lang="ts">
  /** Choices, people, a link or files. The button opens the picker, also when the user types. */
  import { ArrowUpRight, ChevronDown } from '@lucide/svelte';
  import type { ColumnSpec } from '../../../../../main/contract/index.ts';
  import { isEmptyValue, columnTypeOf, joinCell } from '../../../../../main/shared/fields/column-types.ts';
  import { linkedFileName } from '../../../../../main/shared/fields/kinds/file.ts';
  import { withField } from '../../../../../main/shared/fields/record.ts';
  import { linksIn, type FieldLink } from '../../../../../main/shared/links/field-links.ts';
  import { isExternal } from '../../../../../main/shared/links/targets.ts';
  import { visible } from '../../../../../main/shared/visible.ts';
  import { getApp } from '../../../../context/app.svelte.ts';
  import { hrefOf } from '../../../../context/router.svelte.ts';
  import type { Revert } from '../../../../context/undo/undo-stack.svelte.ts';
  import Button from '../../../../ui/controls/Button.svelte';
  import IconButton from '../../../../ui/controls/IconButton.svelte';
  import { notify } from '../../../../ui/feedback/notices.ts';
  import { attachToCell, fileEntries } from '../../../../content/columns/controls/cell-files.ts';
  import { takesSeveral } from '../../../../content/columns/controls/options.ts';
  import FileValue from '../../../../content/columns/values/FileValue.svelte';
  import Value from '../../../../content/columns/values/Value.svelte';
  import ValuePicker from '../../../../content/columns/controls/ValuePicker.svelte';
  import FieldPicture from '../../../../content/files/FieldPicture.svelte';
  import { findLinkTarget } from '../../../../content/files/find-target.ts';
  import { getUploads } from '../../../../content/files/uploads.svelte.ts';
  import { followLink } from '../../../../content/notes/links.ts';
  import type { Form } from '../form.svelte.ts';
  import { t } from '../messages.ts';
  import type { DeclaredRecord } from './declared-record.svelte.ts';

  interface Props {
    form: Form;
    record: DeclaredRecord;
    spec: ColumnSpec;
    value: unknown;
    fits: boolean;
    place: string;
    whyId: string;
  }
  let { form, record, spec, value, fits, place, whyId }: Props = $props();

  const app = getApp();
  const uploads = getUploads();
  const id = $props.id();
  const { entry, schema, links } = $derived(record);
  let button = $state<HTMLElement>();
  /** The picker's first text. `undefined` while it is closed. */
  let typed = $state<string>();
  /** Pressing the button closes the picker, and the click that follows must not open it again. */
  let wasOpen = false;
  /** The lookup of the link that was picked last. A newer edit of the field discards it. */
  let lookup: Promise<string | undefined> | undefined;

  const text = $derived(fits && typeof value === 'string' ? value : '');
  const view = $derived(record.viewOf(spec));
  const isLink = $derived(spec.kind === 'link' && text !== '');
  const linked = $derived(isLink ? links.get(text) : undefined);
  const files = $derived(spec.kind === 'file' ? linksIn(text) : []);

  function write(written: string | undefined): void {
    lookup = undefined;
    if (written === undefined && isEmptyValue(value)) return;
    const { field } = spec;
    form.editAndSave(place, (source) => withField(source, field, written ?? columnTypeOf(spec).blank));
  }

  async function writeLater(finding: Promise<string | undefined>): Promise<Revert | undefined> {
    // Props must not be read after the form has closed.
    const target = button;
    const before = value;
    const column = visible(spec.label);
    lookup = finding;
    const written = await finding;
    if (lookup !== finding || written === undefined) return undefined;
    const isEditable = (): boolean => target?.isConnected === true && !entry.isLocked(spec.field);
    // An undo or a teammate can change the value too.
    if (!isEditable() || value !== before) return void notify('info', t('linkNotSet', { column }));
    const undoStep = app.undo.capture(() => write(written));
    const { last } = app.undo;
    return async () => {
      if (app.undo.last === last || !isEditable()) return undoStep();
      // A page undoes its steps only in order, so after later edits the old value is written back.
      if (JSON.stringify(value) === written) write(before === undefined ? undefined : JSON.stringify(before));
      return true;
    };
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey || entry.isLocked(spec.field)) return;
    if (event.key === 'Delete' || event.key === 'Backspace') write(undefined);
    else if (event.key === 'ArrowDown') typed = '';
    else if (/^\S$/u.test(event.key)) typed = (typed ?? '') + event.key;
    else return;
    event.preventDefault();
    // Single letters are shortcuts outside an input.
    event.stopPropagation();
  }

  function close(): void {
    // A click on another input has already moved the focus.
    const isFocusElsewhere = document.activeElement?.matches(':not(body, .value-picker, .value-picker *)') === true;
    typed = undefined;
    if (!isFocusElsewhere) button?.focus();
  }

  function reopen(): boolean {
    if (button?.isConnected !== true || typed !== undefined || entry.isLocked(spec.field)) return false;
    typed = '';
    return true;
  }

  function ondrop(event: DragEvent): void {
    const dropped = [...(event.dataTransfer?.files ?? [])];
    if (spec.kind !== 'file' || entry.isLocked(spec.field) || dropped.length === 0) return;
    event.preventDefault();
    const target = button;
    const isMultiple = takesSeveral(spec, value);
    const put = (link: string): boolean => {
      if (target?.isConnected !== true || entry.isLocked(spec.field)) return false;
      write(JSON.stringify(joinCell(spec, [...(isMultiple ? fileEntries(value) : []), link])));
      return true;
    };
    void attachToCell({ client: app.client, uploads, notify }, { record: entry, isMultiple, put }, dropped);
  }

  async function open(file: FieldLink): Promise<void> {
    const link = { kind: 'address', target: file.target } as const;
    if (isExternal(link)) return followLink(app, link, entry);
    const found = await findLinkTarget(app.client, link, entry);
    if (typeof found === 'string') notify('info', t('fileGone', { name: visible(linkedFileName(file)) }));
    else app.router.go({ screen: 'keys', bucket: found.bucket, key: found.key });
  }
</script>

<div class="picked">
  <button
    class="inline-s"
    bind:this={button}
    type="button"
    role="combobox"
    disabled={entry.isLocked(spec.field)}
    aria-haspopup="dialog"
    aria-expanded={typed !== undefined}
    aria-controls={typed === undefined ? undefined : id}
    aria-label={visible(spec.label)}
    aria-describedby={whyId}
    data-testid="field-value"
    onpointerdown={() => (wasOpen = typed !== undefined)}
    onclick={() => ((typed = wasOpen ? typed : ''), (wasOpen = false))}
    {onkeydown}
    {ondrop}
  >
    <span class="shown">
      {#if isEmptyValue(value)}
        {#if !app.isReader}<span class="faint">{t('choose')}</span>{/if}
      {:else if files.length > 1}
        {t('fileCount', { count: files.length })}
      {:else}
        <Value {view} />
      {/if}
    </span>
    {#if !app.isReader}
      <ChevronDown size={15} aria-hidden="true" />
    {/if}
  </button>
  {#if linked}
    {const label = $derived(t('openLinked', { name: visible(view.text) }))}
    <a
      href={hrefOf({ screen: 'keys', bucket: linked.bucket, key: linked.key })}
      aria-label={label}
      title={label}
      data-testid="field-open"
    >
      <ArrowUpRight size={16} aria-hidden="true" />
    </a>
  {/if}
  {#if files.length === 1 && files[0]}
    {const file = $derived(files[0])}
    <IconButton
      label={t('openLinked', { name: visible(linkedFileName(file)) })}
      data-testid="field-open"
      onclick={() => void open(file)}
    >
      <ArrowUpRight />
    </IconButton>
  {/if}
</div>
{#if files.length > 1}
  <div class="files">
    {#each files as file, index (index)}
      <Button
        variant="ghost"
        aria-label={t('openLinked', { name: visible(linkedFileName(file)) })}
        data-testid="field-open"
        onclick={() => void open(file)}
      >
        <span class="truncate"><FileValue {file} /></span>
      </Button>
    {/each}
  </div>
{/if}
{#if linked === null}<p class="field-note">{t('linkGone')}</p>{/if}
{#if spec.kind === 'file'}<FieldPicture {text} record={entry} />{/if}
{#if typed !== undefined && button && !entry.isLocked(spec.field)}
  <ValuePicker
    {id}
    {spec}
    bucket={entry.bucket}
    key={entry.key}
    {value}
    anchor={button}
    {typed}
    {schema}
    {links}
    onPick={write}
    onPickLater={(finding) => app.undo.expect(writeLater(finding))}
    onClose={close}
    onReopen={reopen}
  />
{/if}

<style>
  .picked {
    display: flex;
    gap: var(--space-1);
    max-width: 100%;
    --chips-wrap: wrap;
  }
  button {
    flex: 0 1 auto;
    min-width: 0;
    min-height: var(--control-height);
    padding: 0.1875rem 0.5rem 0.1875rem 0.625rem;
    border: 1px solid transparent;
    border-radius: var(--radius-m);
    background: none;
    text-align: left;
    cursor: pointer;
  }
  button:hover {
    border-color: var(--line-strong);
  }
  button:disabled {
    cursor: default;
  }
  button > :global(svg) {
    flex: none;
    color: var(--text-muted);
  }
  button:not(:hover, :focus) > :global(svg) {
    visibility: hidden;
  }
  .files {
    display: flex;
    flex-wrap: wrap;
  }
  .files :global(button) {
    max-width: 100%;
    padding-inline: 0.625rem;
    font-weight: inherit;
  }
  .shown {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .faint {
    color: var(--text-faint);
  }
  a {
    display: grid;
    flex: none;
    place-items: center;
    width: var(--control-height);
    height: var(--control-height);
    border-radius: var(--radius-m);
    color: var(--text-muted);
  }
  a:hover {
    color: var(--text);
  }
  p {
    color: var(--warn);
  }
</style>
