<script lang="ts">
  /** Edits the choices of a column: adds, renames, reorders and removes them. */
  import { ArrowDown, ArrowUp, Plus, X } from '@lucide/svelte';
  import { tick } from 'svelte';
  import { visible } from '../../../../main/shared/visible.ts';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import Field from '../../../ui/controls/Field.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import type { ColumnDraft, DraftChoice } from './column-draft.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    choices: readonly DraftChoice[];
    error: ColumnDraft['choiceError'];
    /** A choice that is typed but not added yet. Saving the column includes it. */
    typed: string;
  }
  let { choices = $bindable(), typed = $bindable(), error }: Props = $props();
  const errorId = $props.id();
  let root = $state<HTMLElement>();

  function add(): void {
    const name = typed.trim();
    const id = Math.max(0, ...choices.map((choice) => choice.id)) + 1;
    if (name !== '' && choices.every((choice) => choice.name !== name)) choices = [...choices, { id, name }];
    typed = '';
    root?.querySelector<HTMLElement>('.new input')?.focus();
  }

  function onkeydown(event: KeyboardEvent): void {
    // Enter in the empty field submits the form.
    if (event.key !== 'Enter' || event.isComposing || typed.trim() === '') return;
    event.preventDefault();
    add();
  }

  async function move(button: HTMLElement, choice: DraftChoice, to: number): Promise<void> {
    if (to < 0 || to >= choices.length) return;
    choices = choices.filter((other) => other !== choice).toSpliced(to, 0, choice);
    await tick();
    // An element loses the focus when it is moved in the DOM.
    button.focus();
  }

  async function remove(at: number): Promise<void> {
    choices = choices.toSpliced(at, 1);
    await tick();
    const buttons = root?.querySelectorAll<HTMLElement>('li > :last-child');
    (buttons?.[at] ?? root?.querySelector<HTMLElement>('.new input'))?.focus();
  }
</script>

<fieldset bind:this={root}>
  <legend class="form-label">{t('choices')}</legend>
  <ol>
    {#each choices as choice, at (choice.id)}
      {const name = $derived(visible(choice.name))}
      <li data-testid="choice">
        <span style:background={choice.colour === undefined ? undefined : `var(--member-${choice.colour})`}></span>
        <input
          class="text-box"
          aria-label={t('choiceName', { place: at + 1 })}
          aria-invalid={error?.id === choice.id}
          aria-describedby={error?.id === choice.id ? errorId : undefined}
          autocomplete="off"
          bind:value={() => choice.name, (text) => (choices = choices.with(at, { ...choice, name: text }))}
          data-testid="choice-name"
        />
        <IconButton
          label={t('choiceUp', { name })}
          aria-disabled={at === 0}
          onclick={({ currentTarget }) => void move(currentTarget, choice, at - 1)}
        >
          <ArrowUp />
        </IconButton>
        <IconButton
          label={t('choiceDown', { name })}
          aria-disabled={at === choices.length - 1}
          onclick={({ currentTarget }) => void move(currentTarget, choice, at + 1)}
        >
          <ArrowDown />
        </IconButton>
        <IconButton label={t('choiceRemove', { name })} onclick={() => void remove(at)}><X /></IconButton>
      </li>
    {/each}
  </ol>
  <ErrorText id={errorId} error={error?.text} small />
  <div class="new">
    <Field label={t('newChoice')} bind:value={typed} {onkeydown} data-testid="new-choice" />
    <IconButton label={t('addChoice')} onclick={add}><Plus /></IconButton>
  </div>
</fieldset>

<style>
  legend {
    padding: 0;
  }
  ol {
    margin: 0 0 var(--space-2);
  }
  li {
    display: flex;
    align-items: center;
    margin-top: var(--space-1);
  }
  li :global([aria-disabled='true']) {
    opacity: 0.35;
    cursor: default;
  }
  span {
    flex: none;
    width: 0.625rem;
    height: 0.625rem;
    border-radius: var(--radius-round);
    background: var(--line-strong);
  }
  input {
    flex: 1;
    width: 0;
    height: var(--control-height);
    margin-inline: var(--space-2) var(--space-1);
    padding: 0 var(--space-2);
  }
  .new {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: end;
    gap: var(--space-1);
  }
</style>
