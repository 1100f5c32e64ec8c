<script lang="ts">
  import {
    Check,
    CheckCheck,
    CircleAlert,
    CircleDashed,
    HardDrive,
    LoaderCircle,
    Pencil,
    ShieldCheck,
  } from '@lucide/svelte';
  import Badge from '../../ui/Badge.svelte';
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
    here: { tone: 'warn', icon: HardDrive },
    spreading: { tone: 'info', icon: CheckCheck },
    safe: { tone: 'ok', icon: ShieldCheck },
    unknown: { tone: 'neutral', icon: Check },
  } as const satisfies Record<SavedKind, unknown>;
  const look = $derived(looks[saved.kind]);
</script>

<span role="status" aria-label={t('savedState')}>
  <Badge tone={look.tone} data-testid="saved-state" data-state={saved.kind}>
    <look.icon aria-hidden="true" />{saved.words}
  </Badge>
</span>
