<script lang="ts">
  /** Edits the choices of a column: adds, reorders and removes them. */
  import { ArrowDown, ArrowUp, Plus, X } from '@lucide/svelte';
  import { tick } from 'svelte';
  import { visible } from '../../../../main/shared/visible.ts';
  import Field from '../../../ui/Field.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import { t } from './messages.ts';

  interface Props {
    choices: readonly string[];
    /** A choice that is typed but not added yet. Saving the column includes it. */
    typed: string;
  }
  let { choices = $bindable(), typed = $bindable() }: Props = $props();
  let root = $state<HTMLElement>();

  function add(): void {
    const choice = typed.trim();
    if (choice !== '' && !choices.includes(choice)) choices = [...choices, choice];
    typed = '';
    root?.querySelector('input')?.focus();
  }

  function onkeydown(event: KeyboardEvent): void {
    // Enter in the empty field submits the form.
    if (event.key !== 'Enter' || event.isComposing || typed.trim() === '') return;
    event.preventDefault();
    add();
  }

  async function move(button: HTMLElement, choice: string, to: number): Promise<void> {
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
    (buttons?.[at] ?? root?.querySelector('input'))?.focus();
  }
</script>

<fieldset bind:this={root}>
  <legend class="form-label">{t('choices')}</legend>
  <ol>
    {#each choices as choice, at (choice)}
      {@const name = visible(choice)}
      <li data-testid="choice">
        <span>{name}</span>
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
    border-bottom: 1px solid var(--line);
  }
  li :global([aria-disabled='true']) {
    opacity: 0.35;
    cursor: default;
  }
  span {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .new {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: end;
    gap: var(--space-1);
  }
</style>
