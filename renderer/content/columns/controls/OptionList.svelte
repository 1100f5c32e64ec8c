<script lang="ts">
  /** A text input that filters a list. The focus stays in the input, and the arrow keys move through the options. */
  import { Check } from '@lucide/svelte';
  import { untrack, type Snippet } from 'svelte';
  import type { Commit, Option } from './options.ts';

  interface Props {
    label: string;
    text: string;
    options: readonly Option[];
    isMultiple?: boolean;
    /** Shown below the options. */
    hint: string | undefined;
    isChosen: (value: string) => boolean;
    option: Snippet<[Option]>;
    onChoose: (option: Option) => void;
    /** Called for Enter, and for Tab after the user has typed or moved to an option. */
    onCommit: (commit: Commit) => void;
  }
  let {
    label,
    text = $bindable(),
    options,
    isMultiple = false,
    hint,
    isChosen,
    option,
    onChoose,
    onCommit,
  }: Props = $props();

  const PAGE = 8;
  const STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1, PageDown: PAGE, PageUp: -PAGE };
  const id = $props.id();
  /** The option that the user moved to. It is kept by value, because a teammate may change the list. */
  let moved = $state<string>();
  const active = $derived.by(() => {
    if (moved !== undefined) return options.findIndex(({ value }) => value === moved);
    if (text.trim() !== '') return options.length > 0 ? 0 : -1;
    return isMultiple ? -1 : options.findIndex(({ value }) => isChosen(value));
  });

  $effect(() => document.getElementById(`${id}-${active}`)?.scrollIntoView({ block: 'nearest' }));

  function onkeydown(event: KeyboardEvent): void {
    const step = STEPS[event.key];
    if (event.isComposing) return;
    const isMoved = moved !== undefined;
    if (step !== undefined) {
      event.preventDefault();
      moved = options[Math.max(0, Math.min(options.length - 1, active + step))]?.value;
    } else if (event.key === 'Enter' || (event.key === 'Tab' && (isMoved || text.trim() !== ''))) {
      const [option, isTyped] = [options[active], !isMoved && text.trim() !== ''];
      if (event.key === 'Enter') event.preventDefault();
      if (text !== '') moved = undefined;
      event.stopPropagation();
      onCommit({ event, option, isTyped });
    }
  }

  function choose(chosen: Option): void {
    if (text !== '') moved = undefined;
    onChoose(chosen);
  }

  function focus(input: HTMLInputElement): void {
    input.focus({ preventScroll: true });
    const end = untrack(() => text.length);
    input.setSelectionRange(end, end);
  }
</script>

<input
  class="text-box"
  type="text"
  role="combobox"
  bind:value={text}
  placeholder={label}
  aria-label={label}
  aria-autocomplete="list"
  aria-expanded={options.length > 0}
  aria-controls={id}
  aria-activedescendant={active < 0 ? undefined : `${id}-${active}`}
  autocomplete="off"
  spellcheck="false"
  data-testid="picker-input"
  oninput={() => (moved = undefined)}
  {onkeydown}
  {@attach focus}
/>
<ul
  {id}
  role="listbox"
  aria-label={label}
  aria-multiselectable={isMultiple}
  hidden={options.length === 0}
  tabindex="-1"
>
  {#each options as one, index (one.value)}
    <!-- The input handles the keys. -->
    <!-- svelte-ignore a11y_click_events_have_key_events -->
    <li
      id={`${id}-${index}`}
      role="option"
      class={['option-row', { highlighted: index === active }]}
      aria-selected={isChosen(one.value)}
      data-testid="picker-option"
      onmousedown={(event) => event.preventDefault()}
      onclick={() => choose(one)}
    >
      <span class="text">{@render option(one)}</span>
      {#if isChosen(one.value)}<Check size={15} aria-hidden="true" />{/if}
    </li>
  {/each}
</ul>
<p class="small-print" role="status">{hint}</p>

<style>
  input {
    flex: none;
    width: 100%;
    padding: 0 0.625rem;
    text-overflow: ellipsis;
  }
  ul {
    margin-top: var(--space-2);
    overflow-y: auto;
  }
  li {
    min-height: var(--control-height);
  }
  .text {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  p:not(:empty) {
    padding: var(--space-2) var(--space-2) 0;
  }
</style>
