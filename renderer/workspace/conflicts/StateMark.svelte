<script lang="ts">
  /** A badge for the state of a decision. */
  import { CircleAlert, CircleHelp, Hand, Sparkles } from '@lucide/svelte';
  import Badge from '../../ui/Badge.svelte';
  import type { DecisionState } from './merge.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    mark: DecisionState;
  }
  let { mark }: Props = $props();

  const LABELS = { auto: 'stateAuto', chosen: 'stateChosen', open: 'stateOpen', invalid: 'stateInvalid' } as const;
  const TONES = { auto: 'ok', chosen: 'info', open: 'conflict', invalid: 'danger' } as const;
</script>

<Badge tone={TONES[mark]} data-testid="merge-state" data-state={mark}>
  {#if mark === 'auto'}<Sparkles aria-hidden="true" />{:else if mark === 'chosen'}<Hand
      aria-hidden="true"
    />{:else if mark === 'open'}<CircleHelp aria-hidden="true" />{:else}<CircleAlert aria-hidden="true" />{/if}
  {t(LABELS[mark])}
</Badge>
