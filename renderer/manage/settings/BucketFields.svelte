<script lang="ts">
  import type { BucketSettingsForm } from './bucket-settings.svelte.ts';
  import { HISTORY_DAYS_INPUT_MAX, HISTORY_VERSIONS_INPUT_MAX, type BucketSettings } from './bucket-text.ts';
  import SettingRow from './SettingRow.svelte';
  import { t } from './messages.ts';

  interface Props {
    form: BucketSettingsForm;
    draft: BucketSettings;
    part: 'editing' | 'replication';
  }
  let { form, draft, part }: Props = $props();

  type Quorum = BucketSettings['w'];
  const COPIES_OFFERED = 7;

  /** The usual counts, plus the current one if it is not among them. */
  const copies = $derived(numbers(draft.n === 'all' ? 0 : draft.n, COPIES_OFFERED));
  const answers = $derived(numbers(0, draft.n === 'all' ? COPIES_OFFERED : Math.min(draft.n, COPIES_OFFERED)));
  const reads = $derived(
    options(draft.r, [
      ['one', t('quorumOne')],
      ['quorum', t('quorumMajority')],
      ['all', t('quorumAll')],
    ]),
  );
  const writes = $derived(
    options(draft.w, [
      ['any', t('quorumAny')],
      ['one', t('quorumOne')],
      ['quorum', t('quorumMajority')],
      ['all', t('quorumAll')],
    ]),
  );

  function numbers(also: number, max: number): readonly number[] {
    const offered = Array.from({ length: max }, (_, index) => index + 1);
    return also === 0 || offered.includes(also) ? offered : [...offered, also];
  }

  function options(now: Quorum, words: readonly (readonly [string, string])[]): readonly (readonly [string, string])[] {
    const counts = typeof now === 'number' && !answers.includes(now) ? [...answers, now] : answers;
    return [...words, ...counts.map((count) => [String(count), t('quorumExact', { count })] as const)];
  }

  /** Converts a select's string value back to a number if it is numeric. */
  function specOf<T extends number | string>(text: string): T {
    return (/^\d+$/.test(text) ? Number(text) : text) as T;
  }
</script>

<div class="fields">
  {#if part === 'replication'}
    <SettingRow label={t('copies')} short="n" error={form.problems.n}>
      {#snippet control(ids)}
        <select
          {...ids}
          bind:value={() => String(draft.n), (text) => form.change({ n: specOf<BucketSettings['n']>(text) })}
          data-testid="setting-n"
        >
          {#each copies as count (count)}
            <option value={String(count)}>
              {t('deviceCount', { count })}
            </option>
          {/each}
          <option value="all">{t('everyDevice')}</option>
        </select>
      {/snippet}
    </SettingRow>
    <SettingRow label={t('writeQuorum')} short="w" error={form.problems.w}>
      {#snippet control(ids)}
        <select
          {...ids}
          bind:value={() => String(draft.w), (text) => form.change({ w: specOf<BucketSettings['w']>(text) })}
          data-testid="setting-w"
        >
          {#each writes as [value, words] (value)}<option {value}>{words}</option>{/each}
        </select>
      {/snippet}
    </SettingRow>
    <SettingRow label={t('readQuorum')} short="r" error={form.problems.r}>
      {#snippet control(ids)}
        <select
          {...ids}
          bind:value={() => String(draft.r), (text) => form.change({ r: specOf<BucketSettings['r']>(text) })}
          data-testid="setting-r"
        >
          {#each reads as [value, words] (value)}<option {value}>{words}</option>{/each}
        </select>
      {/snippet}
    </SettingRow>
    <SettingRow label={t('whileOffline')} short="sloppy">
      {#snippet control(ids)}
        <select
          {...ids}
          bind:value={() => (draft.sloppy ? 'sloppy' : 'strict'), (text) => form.change({ sloppy: text === 'sloppy' })}
          data-testid="setting-sloppy"
        >
          <option value="strict">{t('strict')}</option>
          <option value="sloppy">{t('sloppy')}</option>
        </select>
      {/snippet}
    </SettingRow>
    <SettingRow label={t('search')}>
      {#snippet control(ids)}
        <select
          {...ids}
          bind:value={() => (draft.search ? 'on' : 'off'), (text) => form.change({ search: text === 'on' })}
          data-testid="setting-search"
        >
          <option value="on">{t('searchOn')}</option>
          <option value="off">{t('searchOff')}</option>
        </select>
      {/snippet}
    </SettingRow>
  {:else}
    <SettingRow label={t('concurrentEdits')}>
      {#snippet control(ids)}
        <select
          {...ids}
          bind:value={
            () => (draft.resolution === 'lww' ? 'lww' : draft.merging),
            (choice) =>
              form.change(choice === 'lww' ? { resolution: 'lww' } : { resolution: 'siblings', merging: choice })
          }
          data-testid="setting-resolution"
        >
          <option value="auto">{t('mergeAutomatically')}</option>
          <option value="people">{t('mergeByHand')}</option>
          <option value="lww">{t('lastWriteWins')}</option>
        </select>
      {/snippet}
    </SettingRow>
    <SettingRow label={t('historyVersions')} error={form.problems.historyVersions}>
      {#snippet control(ids)}
        <input
          {...ids}
          class="text-box"
          type="number"
          min="0"
          max={HISTORY_VERSIONS_INPUT_MAX}
          bind:value={() => draft.historyVersions, (count) => form.change({ historyVersions: count ?? NaN })}
          data-testid="setting-history-versions"
        />
      {/snippet}
    </SettingRow>
    <SettingRow label={t('historyDays')} error={form.problems.historyDays}>
      {#snippet control(ids)}
        <input
          {...ids}
          class="text-box"
          type="number"
          min="1"
          max={HISTORY_DAYS_INPUT_MAX}
          bind:value={() => draft.historyDays, (days) => form.change({ historyDays: days ?? NaN })}
          data-testid="setting-history-days"
        />
      {/snippet}
    </SettingRow>
  {/if}
</div>

<style>
  .fields {
    display: grid;
    align-content: start;
    gap: var(--space-1);
    padding: var(--space-3) var(--space-4);
  }
  .fields :global(select),
  .fields :global(input) {
    width: 100%;
  }
  .fields :global([aria-invalid='true']) {
    border-color: var(--danger);
  }
</style>
