<script lang="ts">
  import { Check, CircleAlert, CircleDashed, LoaderCircle, Pencil, ShieldCheck } from '@lucide/svelte';
  import Badge from '../../ui/feedback/Badge.svelte';
  import type { SavedKind, SavedState } from './saved-state.ts';
  import { t } from './messages.ts';

  interface Props {
    saved: SavedState;
  }
  let { saved }: Props = $props();

  const looks = {
    new: { tone: 'neutral', icon: CircleDashed },
    unsaved: { tone: 'neutral', icon: Pencil },
    saving: { tone: 'info', icon: LoaderCircle },
    failed: { tone: 'danger', icon: CircleAlert },
    here: { tone: 'neutral', icon: Check },
    spreading: { tone: 'neutral', icon: Check },
    safe: { tone: 'ok', icon: ShieldCheck },
    unknown: { tone: 'neutral', icon: Check },
  } as const satisfies Record<SavedKind, unknown>;
  const look = $derived(looks[saved.kind]);
  /** The status indicator says that copies are pending, so the badge has that only as its tooltip. */
  const isPending = $derived(saved.kind === 'here' || saved.kind === 'spreading');
</script>

<span role="status" aria-label={t('savedState')} title={isPending ? saved.words : undefined}>
  <Badge tone={look.tone} data-testid="saved-state" data-state={saved.kind}>
    <look.icon aria-hidden="true" />{isPending ? t('saved') : saved.words}
  </Badge>
</span>
