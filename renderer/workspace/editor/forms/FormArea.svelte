<script lang="ts">
  import { tick } from 'svelte';
  import { getApp } from '../../../context/app.svelte.ts';
  import type { FormPlace } from '../../../content/forms/places.ts';
  import type { Entry } from '../entry/entry.svelte.ts';
  import type { Form } from './form.svelte.ts';
  import { undoCommandOf } from '../../../ui/keyboard/undo-command.ts';
  import BlankForm from './BlankForm.svelte';
  import ChecklistForm from './ChecklistForm.svelte';
  import RecordPage from '../page/RecordPage.svelte';
  import type { LiveTyping } from '../remote/live-typing.svelte.ts';
  import type { Pictures } from '../../../content/files/picture-store.ts';
  import { shortcutKey } from '../../../ui/keyboard/shortcut-key.ts';

  interface Props {
    form: Form;
    entry: Entry;
    live: LiveTyping;
    pictures: Pictures;
  }
  let { form, entry, live, pictures }: Props = $props();

  const app = getApp();
  const bucket = $derived(entry.bucket);
  let area = $state<HTMLElement>();
  let cursor = $state.raw<Cursor | null>(null);

  interface Cursor {
    readonly place: FormPlace;
    readonly caret: number;
  }

  /** Records which item or field has the focus: `null` if none has, or if the window is inactive. */
  function trackFocus(): void {
    const focused = area?.contains(document.activeElement) === true ? document.activeElement : null;
    const [item, name] = [
      focused?.closest<HTMLElement>('[data-item]')?.dataset['item'],
      focused?.closest<HTMLElement>('[data-field]')?.dataset['field'],
    ];
    const place = item !== undefined ? { item } : name === undefined ? undefined : { field: name };
    const caret =
      focused instanceof HTMLTextAreaElement || focused instanceof HTMLInputElement ? (focused.selectionStart ?? 0) : 0;
    cursor = place === undefined || !document.hasFocus() ? null : { place, caret };
    form.setFocus(place ?? null);
  }

  $effect(() => form.publishCursor(cursor));
  /** An edit may have renamed or removed the focused field. */
  $effect(() => {
    void form.entry.text;
    trackFocus();
  });
  $effect(() => () => form.publishCursor(null));

  function onkeydown(event: KeyboardEvent): void {
    if (event.defaultPrevented || !(event.ctrlKey || event.metaKey) || event.altKey) return;
    if (command(event)) event.preventDefault();
  }

  function command(event: KeyboardEvent): boolean {
    if (shortcutKey(event) !== 's' || form.entry.invalidReason === null) return handleUndo(event);
    area?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus();
    return true;
  }

  /** Handles undo and redo for the whole form. An input's native undo would cover only that input. */
  function handleUndo(event: KeyboardEvent | InputEvent): boolean {
    const direction = undoCommandOf(event);
    // The name of a new field and the find bar are not in the form's history, so native undo applies.
    const isDraft =
      event.target instanceof HTMLInputElement &&
      event.target.closest('form, .cm-panels') !== null &&
      event.target.value !== '';
    const isInComments = event.target instanceof Element && event.target.closest('[data-comments]') !== null;
    if (direction === undefined || isDraft || isInComments) return false;
    const place = fields().findIndex((field) => field === document.activeElement);
    // Unless the next step is an edit of this form, the event reaches the window's undo stack.
    if (!form[direction]()) return false;
    void keepFocus(place);
    return true;
  }

  function onbeforeinput(event: InputEvent): void {
    if (!event.defaultPrevented && handleUndo(event)) event.preventDefault();
  }

  function fields(): HTMLElement[] {
    return [...(area?.querySelectorAll<HTMLElement>('textarea, input') ?? [])];
  }

  /** If an undo or redo removes the focused input, the input that takes its position gets the focus. */
  async function keepFocus(place: number): Promise<void> {
    await tick();
    if (area?.contains(document.activeElement) !== true)
      fields()[Math.min(Math.max(0, place), fields().length - 1)]?.focus();
  }
</script>

<svelte:document onselectionchange={trackFocus} />

<!-- The key events bubble up from the inputs, which have their own roles. -->
<!-- svelte-ignore a11y_no_static_element_interactions -->
<div
  bind:this={area}
  class={['area', { viewer: app.isReader }]}
  data-testid="form"
  {onkeydown}
  {onbeforeinput}
  onfocusin={trackFocus}
  onfocusout={() => (form.endUndoStep(), setTimeout(trackFocus))}
>
  <div class="page">
    {#if form.shape?.form === 'checklist'}
      <ChecklistForm {form} items={form.shape.items} fields={form.shape.fields} conflict={entry.conflictMarkup} />
    {:else if form.shape?.form === 'record'}
      {#key bucket}<RecordPage {form} {entry} {live} {pictures} fields={form.shape.fields} />{/key}
    {:else}
      <BlankForm {form} />
    {/if}
  </div>
  <p class="visually-hidden" aria-live="polite" data-testid="form-said">{form.announcement}</p>
</div>

<style>
  .area {
    flex: 1;
    min-height: 0;
    overflow: auto;
    container-type: inline-size;
  }
  .page {
    max-width: 48rem;
    margin: 0 auto;
    padding: var(--space-3) var(--space-5) var(--space-8);
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    .page {
      padding: var(--space-3) var(--space-2) var(--space-8);
    }
  }

  /* A reader's values do not look like inputs. */
  .area.viewer .page :global(:is(input[type='text'], textarea, [role='combobox'])) {
    border-color: transparent;
    background: none;
    text-align: start;
  }
</style>
