<script lang="ts">
  /** The find-and-replace bar above a text. */
  import { ArrowDown, ArrowUp, CaseSensitive, WholeWord, X } from '@lucide/svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import { MATCHES_MAX, type TextFind } from './text-find.svelte.ts';
  import { t } from '../messages.ts';

  interface Props {
    find: TextFind;
  }
  let { find }: Props = $props();
  /** CodeMirror identifies the search input by this attribute. */
  const MAIN_FIELD = { 'main-field': 'true' };

  const status = $derived.by(() => {
    const { replaced, skipped: left, number } = find;
    if (replaced + left > 0) return left > 0 ? t('replacedSome', { replaced, left }) : t('replaced', { replaced });
    if (find.query.text === '') return '';
    if (find.count === 0) return t('notFound');
    const isCapped = find.count >= MATCHES_MAX;
    const count = isCapped ? MATCHES_MAX - 1 : find.count;
    if (number === 0) return t(isCapped ? 'manyMatches' : 'matchCount', { count });
    return t(isCapped ? 'matchPositionAmongMany' : 'matchPosition', { number, count });
  });

  function onkeydown(event: KeyboardEvent): void {
    const isField = event.target instanceof HTMLInputElement && !event.isComposing;
    if (event.key === 'Enter' && isField) {
      if (event.target.name === 'replacement') find.replace();
      else find.next(event.shiftKey);
    } else if (!find.handleKey(event)) return;
    event.preventDefault();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<div class="find inline" role="search" aria-label={t('findBar')} data-testid="find-bar" {onkeydown}>
  <div class="row inline-s">
    <label class="field">
      <span class="visually-hidden">{t('find')}</span>
      <input
        class="bare-input"
        {...MAIN_FIELD}
        name="words"
        type="text"
        placeholder={t('find')}
        autocomplete="off"
        spellcheck="false"
        data-testid="find-words"
        bind:value={() => find.query.text, (words) => find.setQuery({ text: words })}
      />
      <span
        class={['said small-print', { none: find.count === 0 && find.replaced === 0 }]}
        role="status"
        data-testid="find-said"
      >
        {status}
      </span>
    </label>
    <IconButton label={t('previousMatch')} title={t('previousMatchHint')} onclick={() => find.next(true)}>
      <ArrowUp />
    </IconButton>
    <IconButton label={t('nextMatch')} title={t('nextMatchHint')} onclick={() => find.next()}><ArrowDown /></IconButton>
    <IconButton
      label={t('matchExactly')}
      aria-pressed={find.query.isExact}
      onclick={() => find.setQuery({ isExact: !find.query.isExact })}
    >
      <CaseSensitive />
    </IconButton>
    <IconButton
      label={t('wholeWords')}
      aria-pressed={find.query.isWhole}
      onclick={() => find.setQuery({ isWhole: !find.query.isWhole })}
    >
      <WholeWord />
    </IconButton>
  </div>
  {#if !find.isReadOnly}
    <div class="row inline-s">
      <label class="field">
        <span class="visually-hidden">{t('replaceWith')}</span>
        <input
          class="bare-input"
          name="replacement"
          type="text"
          placeholder={t('replaceWith')}
          autocomplete="off"
          spellcheck="false"
          data-testid="find-replacement"
          bind:value={() => find.query.replacement, (replacement) => find.setQuery({ replacement })}
        />
      </label>
      <Button onclick={() => find.replace()}>{t('replace')}</Button>
      <Button data-testid="replace-all" onclick={() => find.replaceAll()}>{t('replaceAll')}</Button>
    </div>
  {/if}
  <div class="close">
    <IconButton label={t('close')} title={t('closeHint')} onclick={() => find.close()}><X /></IconButton>
  </div>
</div>

<style>
  .find {
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-4);
    position: relative;
    padding: var(--space-2) 3rem var(--space-2) var(--space-4);
    font-family: var(--font);
    font-size: var(--size-m);
  }
  .row {
    flex: 1 1 20rem;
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
    padding: 1px 2px;
  }
  input::placeholder {
    color: var(--text-faint);
  }
  .said {
    flex: none;
    padding-left: var(--space-2);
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
