<script lang="ts">
  /** The rule by which a folder's records expire. An administrator changes it after a preview. */
  import type { Expiry, ExpiryCounts, ExpiryRule } from '../../../main/contract/index.ts';
  import { action } from '../../client/action.svelte.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { DAY_S, problemTexts, ruleText } from '../../status/expiry/rule-text.ts';
  import Button from '../../ui/controls/Button.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { t } from './messages.ts';

  let { bucket }: { bucket: string } = $props();

  interface Question {
    readonly rule: ExpiryRule;
    readonly described: Expiry;
    readonly counts: ExpiryCounts;
    readonly isErased: boolean;
  }

  /** A pause begins and ends without an event. */
  const REFRESH_MS = 10_000;
  const app = getApp();
  const query = liveQuery(app, () => app.client.expiry({ bucket }), { everyMs: REFRESH_MS });
  const schema = liveQuery(app, () => app.client.schema({ bucket }), { when: ({ type }) => type === 'schema' });
  const columns = $derived(schema.value?.columns ?? []);
  const field = $derived(query.value?.field);
  const afterS = $derived(query.value?.afterS);
  const siblings = $derived(query.value?.siblings);
  const paused = $derived(query.value?.paused);
  const dates = $derived([
    ...new Set([
      ...columns.filter(({ kind, deleted }) => kind === 'date' && deleted !== true).map((one) => one.field),
      ...(field ? [field] : []),
    ]),
  ]);

  /** `never`, `age`, or a field after a colon. */
  let choice = $derived(field !== undefined ? `:${field}` : afterS !== undefined ? 'age' : 'never');
  let days = $derived<number | null>((afterS ?? 90 * DAY_S) / DAY_S);
  let includesConflicts = $derived(siblings === true);
  const draft = $derived<ExpiryRule>(
    choice === 'never'
      ? {}
      : {
          ...(choice === 'age' ? { afterS: Math.round((days ?? 0) * DAY_S) } : { field: choice.slice(1) }),
          ...(includesConflicts && { siblings: true }),
        },
  );
  const canSave = $derived(
    draft.field !== field ||
      draft.afterS !== afterS ||
      draft.siblings !== siblings ||
      paused === 'imported' ||
      paused === 'column',
  );
  let asked = $state.raw<Question | null>(null);

  const save = action(async (rule: ExpiryRule) => {
    if (choice === 'never') return query.set(await app.client.removeExpiry({ bucket }));
    const { preview, ...described } = await app.client.setExpiry({ bucket, ...rule, dryRun: true });
    const { historyVersions } = await app.client.getBucket({ bucket });
    if (preview !== undefined) asked = { rule, described, counts: preview, isErased: historyVersions === 0 };
  });
  const confirm = action(async (rule: ExpiryRule) => {
    query.set(await app.client.setExpiry({ bucket, ...rule }));
    asked = null;
  });

  const labelOf = (name: string): string => columns.find((one) => one.field === name)?.label ?? name;

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    confirm.clearError();
    void save.run(draft);
  }
</script>

<section class="stack-s" aria-labelledby="settings-expiry" data-testid="expiry">
  <h2 id="settings-expiry">{t('heading')}</h2>
  {#if query.value !== null}
    <p data-testid="expiry-rule">{ruleText(query.value)}</p>
    {#each problemTexts(query.value) as text (text)}<p class="small-print" role="status">{text}</p>{/each}
    {#if app.isAdmin}
      <form class="inline" {onsubmit}>
        <select aria-label={t('heading')} bind:value={choice} data-testid="expiry-choice">
          <option value="never">{t('never')}</option>
          <option value="age">{t('whenUnchanged')}</option>
          {#each dates as name (name)}
            <option value=":{name}">
              {t('afterDate', { column: labelOf(name) })}
            </option>
          {/each}
        </select>
        {#if choice === 'age'}
          <label class="inline-s">
            <input class="text-box" type="number" min="0" step="any" required bind:value={days} />
            {t('days')}
          </label>
        {/if}
        {#if choice !== 'never'}
          <label class="inline-s">
            <input type="checkbox" bind:checked={includesConflicts} data-testid="expiry-siblings" />
            {t('includeConflicts')}
          </label>
        {/if}
        <Button type="submit" busy={save.isBusy} disabled={!canSave} data-testid="expiry-save">{t('apply')}</Button>
      </form>
    {/if}
  {/if}
  <ErrorText error={save.error ?? query.error} small />
</section>

{#if asked !== null}
  {const { rule, described, counts, isErased } = $derived(asked)}
  <ConfirmDialog
    title={t('confirmTitle')}
    description={ruleText(described)}
    label={t('confirm')}
    variant="danger"
    prefersCancel
    testid="expiry-dialog"
    confirmTestid="expiry-confirm"
    busy={confirm.isBusy}
    error={confirm.error}
    onConfirm={() => confirm.run(rule)}
    onClose={() => (asked = null)}
  >
    <div class="stack-s">
      <p><strong>{t('dueNow', { count: counts.deleted })}</strong></p>
      {#if isErased}
        <p><strong>{t('erased')}</strong></p>
      {/if}
      {#if rule.afterS !== undefined}<p>{t('pictures')}</p>{/if}
      <p>{t('mirrors')}</p>
      {#each problemTexts(described) as text (text)}<p>{text}</p>{/each}
      {#if counts.waiting > 0}<p>{t('waiting', { count: counts.waiting })}</p>{/if}
      {#if !counts.complete}<p>{t('incomplete')}</p>{/if}
    </div>
  </ConfirmDialog>
{/if}

<style>
  form {
    flex-wrap: wrap;
  }
  .text-box {
    width: 6rem;
  }
</style>
