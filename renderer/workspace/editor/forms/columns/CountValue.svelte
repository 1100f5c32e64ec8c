<script lang="ts">
  /** A count. Its buttons, `+5` and `-5` make movements, and another typed number is a stocktaking. */
  import { Minus, Plus } from '@lucide/svelte';
  import type { ColumnSpec } from '../../../../../main/contract/index.ts';
  import { withField } from '../../../../../main/shared/fields/record.ts';
  import type { ParsedInput } from '../../../../../main/shared/fields/field-input.ts';
  import { systemNotation } from '../../../../../main/shared/fields/notation.ts';
  import { plus, typedAmount, typedSum, withoutEquals } from '../../../../../main/shared/fields/additions.ts';
  import { visible } from '../../../../../main/shared/visible.ts';
  import { displayMessageOf } from '../../../../client/client.ts';
  import { getApp } from '../../../../context/app.svelte.ts';
  import Button from '../../../../ui/controls/Button.svelte';
  import { notify } from '../../../../ui/feedback/notices.ts';
  import { undoCommandOf } from '../../../../ui/keyboard/undo-command.ts';
  import type { Form } from '../form.svelte.ts';
  import { t } from '../messages.ts';
  import { syncText } from '../sync-text.ts';
  import ErrorText from '../../../../ui/feedback/ErrorText.svelte';
  import { shortcutKey } from '../../../../ui/keyboard/shortcut-key.ts';
  import type { DeclaredRecord } from './declared-record.svelte.ts';

  interface Props {
    form: Form;
    record: DeclaredRecord;
    spec: ColumnSpec;
    /** The stored value as the input shows it. */
    text: string;
    fits: boolean;
    place: string;
    whyId: string;
    parse: (typed: string) => ParsedInput;
  }
  let { form, record, spec, text, fits, place, whyId, parse }: Props = $props();

  const app = getApp();

  const id = $props.id();
  const name = $derived(visible(spec.label));
  const held = $derived(form.invalidAt(place));
  const hasButtons = $derived(!app.isReader && record.entry.disputed?.includes(spec.field) !== true);
  /** While another version awaits the user's decision, the form could not show the result of a movement. */
  const isBlocked = $derived(
    form.entry.isLocked(spec.field) || !fits || held !== undefined || record.entry.remoteVersion !== null,
  );
  /** A number that is being typed. It stays out of the record, where the 1 of 120 would be saved as a stocktaking. */
  let typed = $state<string>();
  /** Whether a leading minus was typed, and is not the sign of a negative count that is being corrected. */
  let hasOwnSign = $state(false);
  /** The count when the typing began. `3+5` is a movement if that count was 3. */
  let countBefore = $state(0);
  const sum = $derived(typedSum(typed ?? '', spec, systemNotation()));
  const movement = $derived.by(() => {
    if (sum?.from === countBefore) return sum.amount;
    return typed !== undefined && hasOwnSign ? typedAmount(typed, spec, systemNotation()) : undefined;
  });
  let amount = $state('');
  let amountInput = $state<HTMLInputElement>();
  let isAmountInvalid = $state(false);

  function oninput(input: string, inserted: string | null): void {
    hasOwnSign =
      (typed !== undefined && hasOwnSign) ||
      !text.startsWith('-') ||
      !input.startsWith('-') ||
      inserted?.startsWith('-') === true;
    if (typed === undefined) countBefore = Number(text.replace(systemNotation().decimalMark, '.'));
    typed = input;
    form.clearInvalid(place);
  }

  function takeStock(): void {
    if (typed === undefined) return;
    const [input, { field }] = [typed, spec];
    const parsed: ParsedInput = sum ? { written: String(plus(sum.from, sum.amount)) } : parse(withoutEquals(typed));
    const by = movement;
    typed = undefined;
    if (by === 0) return;
    if (by !== undefined) return void move(String(by));
    if ('fault' in parsed) form.setInvalid(place, input, parsed.fault, field);
    else form.editAndSave(place, (source) => withField(source, field, parsed.written));
  }

  function onkeydown(event: KeyboardEvent): void {
    if (typed === undefined || event.isComposing) return;
    if (event.key === 'Enter' || ((event.ctrlKey || event.metaKey) && shortcutKey(event) === 's')) takeStock();
    else if (event.key === 'Escape' || undoCommandOf(event) === 'undo') discardTyping(event);
  }

  function discardTyping(event: Event): void {
    event.preventDefault();
    typed = undefined;
  }

  async function move(by: string): Promise<void> {
    takeStock();
    const label = name;
    const input = amountInput;
    try {
      if (!(await record.counts.add(spec, by))) notify('error', t('countUnsaved'));
      // Props must not be read after the form has closed.
      else if (input?.isConnected === true) form.announcement = t('countIs', { name: label, count: text });
    } catch (error) {
      notify('error', t('countFailed', { name: label, reason: displayMessageOf(error) }));
    }
  }

  function moveAmount(sign: '-' | ''): void {
    const parsed = parse(amount);
    isAmountInvalid = !('written' in parsed && Number(parsed.written) > 0);
    amountInput?.focus();
    if (isAmountInvalid || 'fault' in parsed) return;
    amount = '';
    void move(sign + parsed.written);
  }
</script>

<!-- Safari and Firefox send no blur event when navigating removes the focused input. -->
<svelte:window onpopstate={takeStock} />

{#snippet step(way: 'take' | 'add', by: string, Icon: typeof Plus)}
  {#if hasButtons}
    <Button
      variant="ghost"
      disabled={isBlocked}
      aria-label={t(way === 'take' ? 'takeOne' : 'addOne', { name })}
      data-testid="count-{way}"
      onclick={() => void move(by)}
    >
      <Icon aria-hidden="true" />
    </Button>
  {/if}
{/snippet}

<div class="count button-row">
  <div class="stepper button-row">
    {@render step('take', '-1', Minus)}
    <input
      class="text-box"
      type="text"
      inputmode="decimal"
      placeholder="0"
      readonly={form.entry.isLocked(spec.field)}
      aria-label={name}
      aria-invalid={held !== undefined}
      aria-describedby={`${id}-hint ${whyId}`}
      autocomplete="off"
      data-testid="field-value"
      {@attach syncText(typed ?? held?.typed ?? text)}
      oninput={(event) => oninput(event.currentTarget.value, event instanceof InputEvent ? event.data : null)}
      onblur={takeStock}
      {onkeydown}
      onbeforeinput={(event) => typed !== undefined && undoCommandOf(event) === 'undo' && discardTyping(event)}
    />
    {@render step('add', '1', Plus)}
  </div>
  <!-- As a form, it keeps the input's own undo. Enter does not submit, because it would have to guess the sign. -->
  {#if hasButtons}
    <form class="button-row" onsubmit={(event) => event.preventDefault()}>
      <input
        class="text-box"
        bind:this={amountInput}
        bind:value={amount}
        type="text"
        inputmode="decimal"
        placeholder={t('amount')}
        disabled={isBlocked}
        aria-label={t('amountFor', { name })}
        aria-invalid={isAmountInvalid}
        autocomplete="off"
        data-testid="count-amount"
        oninput={() => (isAmountInvalid = false)}
        onblur={() => (isAmountInvalid = false)}
      />
      {#if amount !== ''}
        <Button disabled={isBlocked} data-testid="count-take-amount" onclick={() => moveAmount('-')}>
          {t('take')}
        </Button>
        <Button disabled={isBlocked} data-testid="count-add-amount" onclick={() => moveAmount('')}>{t('add')}</Button>
      {/if}
    </form>
  {/if}
</div>
{#if isAmountInvalid}<ErrorText error={t('amountInvalid')} />{/if}
<p class="field-note small-print" id={`${id}-hint`} hidden={typed === undefined || movement !== undefined}>
  {t('stocktakingHint')}
</p>

<style>
  .count {
    gap: var(--space-1) var(--space-2);
  }
  .stepper,
  form {
    gap: var(--space-1);
  }
  input {
    width: 5rem;
    padding: 0 0.375rem;
    font-variant-numeric: tabular-nums;
    border-color: var(--line);
  }
  .stepper input {
    width: auto;
    min-width: 2.75rem;
    max-width: 8rem;
    padding: 0 var(--space-1);
    field-sizing: content;
    background: none;
    font-weight: var(--weight-strong);
    text-align: center;
  }
  .stepper input:not(:hover, [aria-invalid='true']) {
    border-color: transparent;
  }
  @media (hover: hover) {
    .count:not(:hover, :focus-within) form :placeholder-shown {
      opacity: 0;
    }
  }
  input:hover {
    border-color: var(--line-strong);
  }
  input[aria-invalid='true'] {
    border-color: var(--danger);
  }
</style>
