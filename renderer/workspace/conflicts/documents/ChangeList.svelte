<script lang="ts">
  /** Lists changes by place, each with its values and authors. */
  import type { Snippet } from 'svelte';
  import { visible } from '../../../../main/shared/visible.ts';
  import { writerShort } from '../../../client/writer.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Badge from '../../../ui/feedback/Badge.svelte';
  import Avatar from '../../../ui/people/Avatar.svelte';
  import type { Change, Edit } from './changes.ts';
  import EditValue from './EditValue.svelte';
  import { t } from './messages.ts';

  interface Props {
    changes: readonly Change[];
    /** Precedes a change. Its second argument is the id of the element that names the place. */
    lead?: Snippet<[Change, string]>;
    /** Follows an edit. */
    trail?: Snippet<[Edit, string]>;
  }
  let { changes, lead, trail }: Props = $props();
  const uid = $props.id();

  let limit = $state(20);
  let list = $state<HTMLElement>();

  /** The button may disappear, so the last change that was shown takes the focus. */
  function showMore(): void {
    list?.querySelector<HTMLElement>('li:last-child')?.focus();
    limit *= 2;
  }
</script>

<ol class="outlined" bind:this={list}>
  {#each changes.slice(0, limit) as change, index (index)}
    {const { kind, path, address } = $derived(change)}
    <li tabindex="-1" data-testid="change">
      {@render lead?.(change, `${uid}-${index}`)}
      <div class={['change one-column', { prose: kind === 'text' }]}>
        <p class="place" id="{uid}-{index}">
          <span class={kind === 'text' ? 'truncate fine-print' : 'path'}>{path.map(visible).join(' › ')}</span>
          {#if address !== ''}
            <span class="address fine-print">{t('address', { part: kind.replace(/-.*/, ''), address })}</span>
          {/if}
          {#if change.isDisputed}<Badge tone="conflict">{t('disputed')}</Badge>{/if}
          {#if change.question !== undefined}<Badge tone="conflict">{t('check')}</Badge>{/if}
        </p>
        <div class="stack-s one-column">
          {#each change.edits as edit, at (at)}
            <div class="edit">
              <EditValue {change} {edit} />
              <div class="by inline-s fine-print">
                {#each edit.versions as { number, label, column } (number)}
                  <span class="author"><Avatar name={writerShort(column.authors[0])} size="small" />{label}</span>
                {/each}
                {@render trail?.(edit, `${uid}-${index}`)}
              </div>
            </div>
          {/each}
          {#if change.question !== undefined}<p class="small-print">{t('why', { question: change.question })}</p>{/if}
        </div>
      </div>
    </li>
  {/each}
</ol>
{#if changes.length > limit}
  <div><Button onclick={showMore}>{t('more')}</Button></div>
{/if}

<style>
  ol {
    container-type: inline-size;
    overflow: hidden;
    font-size: var(--size-s);
    line-height: 1.5rem;
  }
  li {
    display: flex;
    align-items: start;
    gap: var(--space-3);
    padding: 0.625rem var(--space-3);
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  li:has(:global(:checked)) {
    background: var(--bg-sunken);
  }
  li:has(:global(:checked)) .path {
    color: var(--text-muted);
    text-decoration: line-through;
  }
  .change {
    flex: 1;
    align-items: start;
    gap: var(--space-1) var(--space-4);
  }
  .place,
  .edit {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-2);
  }
  .place > :global(:is(.badge, .address)) {
    line-height: 1.125rem;
  }
  .path {
    font-weight: var(--weight-medium);
    overflow-wrap: anywhere;
  }
  .address {
    padding: 0 0.3125rem;
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
  }
  .by {
    flex-wrap: wrap;
    justify-content: end;
    margin-left: auto;
  }
  .author {
    display: inline-flex;
    align-items: center;
    gap: 0.3125rem;
    overflow-wrap: anywhere;
  }
  @container (width > 40rem) {
    .change:not(.prose) {
      grid-template-columns: minmax(0, 5fr) minmax(0, 9fr);
    }
    .edit {
      flex-wrap: nowrap;
      align-items: start;
    }
    .prose .edit {
      align-items: end;
    }
    .by {
      flex: none;
      max-width: 50%;
    }
  }
</style>
