<script lang="ts">
  /** Lets the user pick a text's encoding by comparing a sample decoded with each candidate. */
  import type { CharsetChoice } from './charsets.ts';
  import { t } from './messages.ts';

  interface Props {
    choices: readonly CharsetChoice[];
    /** Empty for the detected encoding. */
    chosen: string;
    onChoose: (charset: string) => void;
  }
  let { choices, chosen, onChoose }: Props = $props();
</script>

<select
  value={chosen}
  aria-label={t('encoding')}
  data-testid="charset"
  onchange={({ currentTarget }) => onChoose(currentTarget.value)}
>
  {#if !choices.some(({ charset }) => charset === chosen)}
    <option value={chosen}>
      {chosen === '' ? t('guessedEncoding') : chosen}
    </option>
  {/if}
  {#each choices as { charset, sample } (charset)}<option value={charset}>{sample} ({charset})</option>{/each}
</select>

<style>
  select {
    max-width: 16rem;
    color: var(--text);
  }
</style>
