<script lang="ts">
  /** The outline and the links to the open key. In a narrow window it lies above the text. */
  import type { Command } from '@codemirror/view';
  import type { Attachment } from 'svelte/attachments';
  import { languageOf } from '../../../main/shared/content-type.ts';
  import type { OpenKey } from './open-key.ts';
  import LinksHere from './LinksHere.svelte';
  import Outline from './Outline.svelte';
  import { t } from './messages.ts';

  interface Props {
    entry: OpenKey;
    /** Takes the focus when it becomes true. */
    isAsked: boolean;
    onDo: (command: Command) => void;
  }
  let { entry, isAsked = $bindable(), onDo }: Props = $props();

  const STOPS = 'a, button';
  const STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

  const takeFocus: Attachment<HTMLElement> = (panel) => {
    if (!isAsked) return;
    isAsked = false;
    (panel.querySelector<HTMLElement>(STOPS) ?? panel).focus();
  };

  function onkeydown(event: KeyboardEvent & { readonly currentTarget: HTMLElement }): void {
    const step = STEPS[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const stops = [...event.currentTarget.querySelectorAll<HTMLElement>(STOPS)];
    stops[stops.findIndex((stop) => stop === event.target) + step]?.focus();
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (the arrow keys move between its entries) -->
<section class="panel" tabindex="-1" aria-label={t('panel')} data-testid="side-panel" {onkeydown} {@attach takeFocus}>
  {#if !entry.binary && languageOf(entry.contentType) === 'markdown'}<Outline text={entry.text} {onDo} />{/if}
  {#key JSON.stringify([entry.bucket, entry.key])}<LinksHere name={{ bucket: entry.bucket, key: entry.key }} />{/key}
</section>

<style>
  .panel {
    display: grid;
    flex: none;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--space-4);
    width: 13rem;
    padding: var(--space-3) var(--space-2);
    overflow-y: auto;
    border-left: 1px solid var(--line);
    font-size: var(--size-s);
  }
  .panel :global(:is(h3, p)) {
    padding: var(--space-1) var(--space-2);
    color: var(--text-muted);
  }
  .panel :global(h3) {
    font-size: var(--size-xs);
    font-weight: var(--weight-strong);
  }
  .panel :global(li > :is(a, button)) {
    display: grid;
    align-content: center;
    width: 100%;
    min-height: calc(var(--control-height) - 0.25rem);
    padding: var(--space-1) var(--space-2);
    padding-inline-start: calc(var(--space-2) + var(--depth, 0) * var(--space-3));
    border: 0;
    border-radius: var(--radius-m);
    background: none;
    color: var(--text);
    font: inherit;
    text-align: start;
    text-decoration: none;
    overflow-wrap: anywhere;
    cursor: pointer;
  }
  .panel :global(li > :is(a, button):hover) {
    background: var(--surface-hover);
  }
  @media (max-width: 40rem) and (min-height: 30rem) {
    .panel {
      order: -1;
      width: auto;
      max-height: 35%;
      border-bottom: 1px solid var(--line);
      border-left: 0;
    }
  }
</style>
