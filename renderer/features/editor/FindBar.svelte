<script lang="ts">
  /** Above a text: what is looked for there, where one is, and what comes in its place. */
  import { ArrowDown, ArrowUp, CaseSensitive, WholeWord, X } from '@lucide/svelte';
  import Button from '../../ui/Button.svelte';
  import IconButton from '../../ui/IconButton.svelte';
  import { PLACES_MAX, type TextFind } from './text-find.svelte.ts';

  interface Props {
    find: TextFind;
  }
  let { find }: Props = $props();
  /** By which CodeMirror knows the field that has the words. */
  const MAIN_FIELD = { 'main-field': 'true' };

  const counted = $derived(
    find.count < PLACES_MAX ? find.count.toLocaleString('en') : `more than ${(PLACES_MAX - 1).toLocaleString('en')}`,
  );
  const said = $derived.by(() => {
    if (find.replaced + find.left > 0)
      return `${find.replaced.toLocaleString('en')} replaced${find.left > 0 ? `, ${find.left.toLocaleString('en')} left` : ''}`;
    if (find.sought.words === '') return '';
    if (find.count === 0) return 'Not found';
    return find.number === 0 ? counted : `${find.number.toLocaleString('en')} of ${counted}`;
  });

  function onkeydown(event: KeyboardEvent): void {
    const isField = event.target instanceof HTMLInputElement && !event.isComposing;
    if (event.key === 'Enter' && isField) {
      if (event.target.name === 'replacement') find.replace();
      else find.next(event.shiftKey);
    } else if (!find.press(event)) return;
    event.preventDefault();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<div class="find" role="search" aria-label="Find in this text" data-testid="find-bar" {onkeydown}>
  <div class="row">
    <label class="field">
      <span class="visually-hidden">Find</span>
      <input
        {...MAIN_FIELD}
        name="words"
        type="text"
        placeholder="Find"
        autocomplete="off"
        spellcheck="false"
        data-testid="find-words"
        bind:value={() => find.sought.words, (words) => find.seek({ words })}
      />
      <span class={['said', { none: find.count === 0 && find.replaced === 0 }]} role="status" data-testid="find-said">
        {said}
      </span>
    </label>
    <IconButton label="Place before" title="Place before (Shift+Enter)" onclick={() => find.next(true)}>
      <ArrowUp />
    </IconButton>
    <IconButton label="Next place" title="Next place (Enter)" onclick={() => find.next()}><ArrowDown /></IconButton>
    <IconButton
      label="Exactly as typed, with case and accents"
      aria-pressed={find.sought.isExact}
      onclick={() => find.seek({ isExact: !find.sought.isExact })}
    >
      <CaseSensitive />
    </IconButton>
    <IconButton
      label="Whole words only"
      aria-pressed={find.sought.isWhole}
      onclick={() => find.seek({ isWhole: !find.sought.isWhole })}
    >
      <WholeWord />
    </IconButton>
  </div>
  {#if !find.isReadOnly}
    <div class="row">
      <label class="field">
        <span class="visually-hidden">Replace with</span>
        <input
          name="replacement"
          type="text"
          placeholder="Replace with"
          autocomplete="off"
          spellcheck="false"
          data-testid="find-replacement"
          bind:value={() => find.sought.replacement, (replacement) => find.seek({ replacement })}
        />
      </label>
      <Button onclick={() => find.replace()}>Replace</Button>
      <Button data-testid="replace-all" onclick={() => find.replaceAll()}>Replace all</Button>
    </div>
  {/if}
  <div class="close"><IconButton label="Close" title="Close (Esc)" onclick={() => find.close()}><X /></IconButton></div>
</div>

<style>
  .find {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2) var(--space-4);
    position: relative;
    padding: var(--space-2) 3rem var(--space-2) var(--space-4);
    font-family: var(--font);
    font-size: var(--size-m);
  }
  .row {
    display: flex;
    flex: 1 1 20rem;
    align-items: center;
    gap: var(--space-1);
    min-width: 0;
  }
  .field {
    display: flex;
    flex: 1;
    align-items: center;
    min-width: 0;
    height: var(--control-height);
    padding: 0 var(--space-2);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--bg);
  }
  .field:focus-within {
    box-shadow: var(--focus-ring);
  }
  input {
    flex: 1;
    min-width: 0;
    border: 0;
    outline: none;
    background: none;
    box-shadow: none;
    color: var(--text);
  }
  input::placeholder {
    color: var(--text-faint);
  }
  .said {
    flex: none;
    padding-left: var(--space-2);
    color: var(--text-muted);
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
  }
  .none {
    color: var(--danger);
  }
  .close {
    position: absolute;
    top: var(--space-2);
    right: var(--space-2);
  }
</style>
