<script lang="ts">
  import { CircleCheck, CircleX, Info, TriangleAlert } from '@lucide/svelte';
  import type { Finding } from '../../../main/contract/index.ts';
  import { layerName, SEVERITY_NAMES } from '../../client/doctor-text.ts';
  import { findingTexts } from './doctor.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    finding: Finding;
  }
  let { finding }: Props = $props();

  const { title, seen, todo } = $derived(findingTexts(finding));
  const icons = { ok: CircleCheck, note: Info, warning: TriangleAlert, problem: CircleX };
  const Icon = $derived(icons[finding.severity]);
</script>

<li class={finding.severity} data-testid="finding" data-id={finding.id} data-severity={finding.severity}>
  <span class="icon"><Icon size={18} aria-hidden="true" /></span>
  <div class="words">
    <h3><span class="visually-hidden">{SEVERITY_NAMES[finding.severity]}:</span>{title}</h3>
    {#if finding.severity !== 'ok'}<p class="layer" data-testid="finding-layer">{layerName(finding.layer)}</p>{/if}
    <!-- Keyed by index, because devices with the same name produce identical lines. -->
    {#each seen as line, index (index)}<p class="seen small-print">{line}</p>{/each}
    {#if todo.length > 0}
      <ul class="todo" aria-label={t('advice')}>
        {#each todo as step, index (index)}<li>{step}</li>{/each}
      </ul>
    {/if}
  </div>
</li>

<style>
  li {
    --ink: var(--text-muted);
  }
  .ok {
    --ink: var(--ok);
  }
  .note {
    --ink: var(--info);
  }
  .warning {
    --ink: var(--warn);
  }
  .problem {
    --ink: var(--danger);
  }
  li[data-id] {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--space-3);
    padding: var(--space-4) 0;
  }
  .icon {
    display: grid;
    padding-top: 0.125rem;
    color: var(--ink);
  }
  .words {
    display: grid;
    gap: var(--space-1);
    min-width: 0;
    overflow-wrap: anywhere;
  }
  h3 {
    font-size: var(--size-m);
  }
  .layer {
    color: var(--ink);
    font-size: var(--size-xs);
    font-weight: var(--weight-medium);
  }
  .seen {
    font-variant-numeric: tabular-nums;
  }
  .todo {
    display: grid;
    gap: var(--space-1);
    margin: var(--space-1) 0 0;
    font-size: var(--size-s);
  }
  .todo li {
    padding-left: var(--space-4);
    text-indent: calc(-1 * var(--space-4));
  }
  .todo li::before {
    display: inline-block;
    width: var(--space-4);
    color: var(--text-faint);
    content: '→';
    text-indent: 0;
  }
</style>
