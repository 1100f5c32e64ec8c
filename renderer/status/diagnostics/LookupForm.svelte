<script lang="ts">
  /** A form for entering the key to show on the ring, as `bucket/key`. */
  import Button from '../../ui/controls/Button.svelte';
  import SearchField from '../../ui/controls/SearchField.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { isForScreen } from '../../context/shortcuts.ts';
  import { t } from './messages.ts';
  import { folderName } from '../../client/folder-names.ts';
  import { shortcutKey } from '../../ui/keyboard/shortcut-key.ts';

  interface Props {
    bucket: string | undefined;
    entryKey: string | undefined;
  }
  let { bucket, entryKey }: Props = $props();

  const app = getApp();
  const shown = $derived(bucket === undefined || entryKey === undefined ? '' : `${folderName(bucket)}/${entryKey}`);
  let typed = $derived(shown);
  let error = $state<string | null>(null);
  let field = $state<HTMLInputElement>();

  /**
   * Titles may contain slashes. Uses the longest known title that matches, or else splits at the first slash.
   */
  function nameOf(text: string): { bucket: string; key: string } | null {
    const known = (app.buckets ?? [])
      .filter((one) => text.startsWith(`${folderName(one)}/`))
      .sort((a, b) => folderName(b).length - folderName(a).length)[0];
    const end = known === undefined ? text.indexOf('/') : folderName(known).length;
    const name = { bucket: known ?? text.slice(0, Math.max(0, end)), key: text.slice(end + 1) };
    return name.bucket === '' || name.key === '' ? null : name;
  }

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    const name =
      typed === shown && bucket !== undefined && entryKey !== undefined
        ? { bucket, key: entryKey }
        : nameOf(typed.trim());
    error = name === null && typed.trim() !== '' ? t('lookupInvalid') : null;
    if (name !== null) app.router.go({ screen: 'ring', ...name });
    else if (error === null) app.router.go({ screen: 'ring' });
  }

  function onkeydown(event: KeyboardEvent): void {
    if (shortcutKey(event) !== '/' || !isForScreen(app, event)) return;
    event.preventDefault();
    field?.focus();
    field?.select();
  }
</script>

<svelte:window {onkeydown} />

<form class="button-row" {onsubmit} role="search" aria-label={t('lookupForm')}>
  <div class="field">
    <SearchField
      label={t('lookupField')}
      bind:field
      bind:value={typed}
      placeholder={t('lookupPlaceholder')}
      aria-invalid={error !== null}
      aria-describedby={error === null ? undefined : 'lookup-error'}
      data-section="replicas"
      data-testid="ring-lookup"
    />
  </div>
  <Button type="submit" data-testid="ring-lookup-submit">{t('lookUp')}</Button>
  {#if error !== null}<p id="lookup-error" role="alert">{error}</p>{/if}
</form>

<style>
  form {
    position: relative;
    flex-wrap: nowrap;
    min-width: 0;
    max-width: 100%;
  }
  .field {
    width: 17rem;
    min-width: 0;
  }
  p {
    position: absolute;
    top: 100%;
    left: 0;
    color: var(--danger);
    font-size: var(--size-xs);
  }
  @media (max-width: 40rem) {
    form {
      order: 1;
      width: 100%;
    }
    .field {
      flex: 1;
    }
  }
</style>
