<script lang="ts">
  /** Summarizes what the other versions of a conflict have changed, and shows their changes read-only. */
  import type { ReadResult, Sibling } from '../../../../main/contract/index.ts';
  import { asText, commonAncestorOf } from '../../../client/sibling.ts';
  import { authorName } from '../../../client/writer.ts';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import { lineDiff } from '../../history/line-diff.ts';
  import LinesCompared from '../../history/LinesCompared.svelte';
  import { countOtherChanges, readableText } from './other-changes.ts';
  import { t } from './messages.ts';

  interface Props {
    read: ReadResult;
    /** The version on screen. */
    current: Sibling;
  }
  let { read, current }: Props = $props();

  let isOpen = $state(false);
  const others = $derived(read.siblings.filter(({ dot, deleted }) => !deleted && dot !== current.dot));
  const base = $derived.by(() => {
    const ancestor = commonAncestorOf(read);
    const decoded = ancestor && asText(ancestor);
    return decoded?.encoding === 'utf8' && decoded.file === undefined ? decoded : undefined;
  });

  function nameOf(version: Sibling): string {
    return version.origin === 'merged' ? t('merge') : t('savedBy', { writer: authorName(version, read.siblings) });
  }

  function summaryOf(version: Sibling): string {
    const counts = base === undefined ? [] : [...countOtherChanges(base, current, version)];
    if (counts.length === 0) return '';
    const changes = counts.map(([kind, count]) => t(kind, { count })).join(', ');
    return others.length === 1 ? t('also', { changes }) : `${nameOf(version)}: ${changes}.`;
  }
</script>

{#if others.length > 0}
  <!-- A teammate's typing changes the counts every few seconds. -->
  <p aria-live="off">
    {others.map(summaryOf).join(' ')}
    <button type="button" class="link-button" onclick={() => (isOpen = true)}>{t('show')}</button>
  </p>
  <Dialog
    open={isOpen}
    title={t('title', { count: others.length })}
    description={t(base === undefined ? 'againstCurrent' : 'againstBase')}
    onClose={() => (isOpen = false)}
  >
    {#each others as version, index (index)}
      {const diff = $derived(lineDiff(readableText(base ?? current), readableText(version)))}
      <section class="stack-s">
        <h3>{nameOf(version)}</h3>
        {#if diff.rows.length > 0}<LinesCompared {diff} />{:else}<p class="small-print">{t('sameText')}</p>{/if}
      </section>
    {/each}
  </Dialog>
{/if}

<style>
  button {
    color: inherit;
    text-decoration: underline;
  }
  h3 {
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
</style>
