<script lang="ts">
  import { ShieldCheck, ShieldOff, ShieldQuestionMark } from '@lucide/svelte';
  import type { DiskEncryption } from '../../../main/contract/index.ts';
  import { indicatorOf } from './indicator.ts';
  import { t } from './messages.ts';

  const ICONS = { data: ShieldCheck, on: ShieldCheck, off: ShieldOff, unknown: ShieldQuestionMark };

  const { encryption }: { encryption: DiskEncryption | undefined } = $props();
  const state = $derived(indicatorOf(encryption));
  const Icon = $derived(ICONS[state]);
  const label = $derived(t('state', { state }));
</script>

<span role="img" aria-label={label} title={label}><Icon size={14} aria-hidden="true" /></span>

<style>
  span {
    display: inline-flex;
    align-self: center;
    color: var(--text-muted);
  }
</style>
