<script lang="ts">
  /** A value with the controls that it has in a grid. The grid handles clicks on `data-tick` and `data-add`. */
  import type { KeyName } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import FileValue from '../../content/columns/values/FileValue.svelte';
  import TickValue from '../../content/columns/values/TickValue.svelte';
  import type { ValueView } from '../../content/columns/values/value-view.ts';
  import Value from '../../content/columns/values/Value.svelte';
  import LinkedText from '../../ui/LinkedText.svelte';
  import { mayHaveAddress } from '../../ui/web-addresses.ts';
  import CountCell from './cells/CountCell.svelte';
  import { openLinkedFile } from './cells/open-file.ts';

  interface Props {
    view: ValueView;
    record: KeyName;
    isActive: boolean;
    lastPress: () => MouseEvent | undefined;
  }
  let { view, record, isActive, lastPress }: Props = $props();

  const app = getApp();
</script>

{#if view.shape === 'tick'}
  <span class="tick" role="img" data-tick aria-label={view.text}><TickValue isTicked={view.isTicked} /></span>
{:else if view.shape === 'count' && !app.isReader}
  <CountCell {view} {isActive} {lastPress} />
{:else if view.shape === 'marked'}
  <span class="marked truncate"><Value {view} /></span>
  <span class={isActive ? 'reason cell-note' : 'visually-hidden'} data-testid="cell-reason">{view.reason}</span>
{:else if view.shape === 'link'}
  <a href={hrefOf({ screen: 'keys', ...view.record })} tabindex="-1" data-opens data-testid="cell-link">
    <Value {view} />
  </a>
{:else if view.shape === 'files'}
  {#each view.files as file, at (at)}
    <button
      type="button"
      class="file"
      tabindex="-1"
      data-opens
      data-testid="cell-file"
      onclick={() => void openLinkedFile(app, file, record)}
    >
      <FileValue {file} />
    </button>
  {/each}
{:else if view.shape === 'text' && mayHaveAddress(view.text)}
  <LinkedText text={view.text} tabindex={-1} />
{:else}
  <Value {view} />
{/if}

<style>
  .tick {
    display: block;
    width: fit-content;
    margin-inline: auto;
    cursor: pointer;
  }
  .marked {
    display: block;
  }
  .reason {
    max-width: min(18rem, var(--visible-width) / 2);
    color: var(--text);
    pointer-events: none;
  }
  a,
  .file {
    color: inherit;
    text-decoration: none;
  }
  a:hover,
  .file:hover {
    color: var(--accent);
  }
  .file {
    max-width: 100%;
    margin-right: var(--space-2);
    padding: 0;
    overflow: hidden;
    border: 0;
    background: none;
    line-height: 1.5rem;
    text-overflow: ellipsis;
    vertical-align: middle;
    cursor: pointer;
  }
</style>
