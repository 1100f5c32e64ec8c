<script lang="ts">
  /** Marks a field that is in conflict, and leads to the merge view. */
  import { GitMerge } from '@lucide/svelte';
  import type { Entry } from '../entry/entry.svelte.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { hrefOf } from '../../../context/router.svelte.ts';
  import { t } from '../messages.ts';

  interface Props {
    entry: Pick<Entry, 'bucket' | 'key' | 'disputed'>;
    field: string;
    /** The field's name, safe to display. */
    label: string;
  }
  let { entry, field, label }: Props = $props();
  const { overlays } = getApp();
</script>

{#if entry.disputed?.includes(field) === true}
  <a
    href={hrefOf({ screen: 'merge', bucket: entry.bucket, key: entry.key })}
    aria-label={t('conflictIn', { fields: label })}
    data-testid="field-conflict"
    onclick={() => (overlays.mergeTarget = { bucket: entry.bucket, key: entry.key, field })}
  >
    <GitMerge size={13} aria-hidden="true" />{t('fieldConflict')}
  </a>
{/if}

<style>
  a {
    display: inline-flex;
    flex: none;
    align-items: center;
    align-self: center;
    gap: var(--space-1);
    margin-block: var(--space-1);
    padding: 0 var(--space-2);
    border-radius: var(--radius-round);
    background: var(--conflict-soft);
    color: var(--conflict);
    font-size: var(--size-xs);
    line-height: 1.5rem;
    text-decoration: none;
  }
</style>
