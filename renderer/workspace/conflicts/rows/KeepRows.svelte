<script lang="ts">
  /** Offers to separate rows that have the same key and no common version. */
  import { Rows3 } from '@lucide/svelte';
  import { formatNames } from '../../../client/format-names.ts';
  import { visibleTitle } from '../../../../main/shared/meaning/rows.ts';
  import { isSameKey } from '../../../../main/shared/same-key.ts';
  import { toTableRow } from '../../../../main/shared/table/rows.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Banner from '../../../ui/feedback/Banner.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { getMerge } from '../merge.svelte.ts';
  import { getConflictQueue } from '../list/queue.svelte.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const conflicts = getConflictQueue();
  const merge = getMerge();
  const { name } = merge;

  const siblings = $derived(merge.read?.siblings ?? []);
  const count = $derived(merge.model?.columns.length ?? 0);
  const isOffered = $derived(
    merge.phase === 'merging' &&
      merge.read !== null &&
      merge.read.hasResolutions !== true &&
      // At a reused key, the base is a version of the earlier row.
      (merge.read.base === undefined || (merge.read.baseIsOld === true && count === 2)) &&
      merge.model?.body.kind === 'json' &&
      count > 1 &&
      siblings.every(
        ({ value }) => value !== null && toTableRow({ key: name.key, text: value, context: '', siblings: 1 }),
      ),
  );

  /** The oldest version keeps the name, so that all devices make the same choice. */
  const keep = action(async () => {
    const [dot = '', ...others] = siblings
      .toSorted((a, b) => (a.writtenAt + a.dot < b.writtenAt + b.dot ? -1 : 1))
      .map((sibling) => sibling.dot);
    const { route } = app.router;
    // The list loses this conflict, and with it the position.
    const queue = conflicts.rows;
    const place = queue.findIndex((row) => isSameKey(row, name));
    const next = [...queue.slice(place + 1), ...queue].find((row) => !isSameKey(row, name));
    const { keys, job } = await app.client.keepBoth({ ...name, dot, others });
    announce(job, t('kept', { names: formatNames([name.key, ...keys].map(visibleTitle)) }));
    if (app.router.route !== route) return;
    app.router.go(
      next === undefined
        ? { screen: 'keys', bucket: name.bucket }
        : { screen: 'merge', bucket: next.bucket, key: next.key },
    );
  });

  /** Replaces the job's undo step with one that also reopens the conflict. */
  function announce(job: string, label: string): void {
    const step = app.undo.stepOfJob(job);
    if (step === undefined) return notify('success', label);
    app.undo.announce({
      ...step,
      label,
      async undo() {
        const shortfall = await step.undo();
        if (!shortfall) app.router.go({ screen: 'merge', ...name });
        return shortfall;
      },
    });
  }
</script>

{#if isOffered}
  <Banner tone="info">
    {#snippet icon()}<Rows3 />{/snippet}
    {t('question')}
    <ErrorText error={keep.error} small />
    {#snippet actions()}
      <Button data-testid="merge-keep-rows" busy={keep.isBusy} onclick={() => void keep.run()}>
        {t('keep', { count })}
      </Button>
    {/snippet}
  </Banner>
{/if}
