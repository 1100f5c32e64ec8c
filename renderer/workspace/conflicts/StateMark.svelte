<script lang="ts">
  /** A badge for the state of a decision. */
  import { CircleAlert, CircleHelp, Hand, Sparkles } from '@lucide/svelte';
  import Badge from '../../ui/feedback/Badge.svelte';
  import type { DecisionState } from './merge.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    mark: DecisionState;
  }
  let { mark }: Props = $props();

  const LABELS = { auto: 'stateAuto', chosen: 'stateChosen', open: 'stateOpen', invalid: 'stateInvalid' } as const;
  const TONES = { auto: 'ok', chosen: 'info', open: 'conflict', invalid: 'danger' } as const;
  const ICONS = { auto: Sparkles, chosen: Hand, open: CircleHelp, invalid: CircleAlert };
  const Icon = $derived(ICONS[mark]);
</script>

<Badge tone={TONES[mark]} data-testid="merge-state" data-state={mark}>
  <Icon aria-hidden="true" />
  {t(LABELS[mark])}
</Badge>
