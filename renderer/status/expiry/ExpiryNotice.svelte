<script lang="ts">
  /** Shows a folder's rule of expiry, if it has one. */
  import type { Expiry } from '../../../main/contract/index.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Later from '../../ui/Lazy.svelte';

  interface Props {
    /** Empty while no folder is chosen. */
    bucket: string;
    use?: 'folder' | 'arrival' | 'mirror';
  }
  let { bucket, use }: Props = $props();
  const app = getApp();
  /** Loaded lazily, because few folders have a rule. */
  const banner = () => import('./RuleBanner.svelte');
  let rule = $state.raw<Expiry | null>(null);

  $effect(() => {
    const name = { bucket };
    if (name.bucket === '') return;
    liveQuery(app, () => app.client.localExpiry(name), {
      when: (event) => event.type === 'schema' && event.bucket === name.bucket,
      onValue: (value) => (rule = value),
    });
  });
</script>

{#if rule?.bucket === bucket && (rule.field ?? rule.afterS) !== undefined}
  {const shown = $derived(rule)}
  <Later load={banner}>
    {#snippet children(RuleBanner)}<RuleBanner rule={shown} {use} />{/snippet}
  </Later>
{/if}
