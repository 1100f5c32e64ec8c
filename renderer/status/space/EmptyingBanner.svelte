<script lang="ts">
  /** Shows an emptying of the Trash that is in progress, and names the devices that it waits for. */
  import { visible } from '../../../main/shared/visible.ts';
  import { formatNames } from '../../client/format-names.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import { formatSize } from '../../ui/format/size.ts';
  import { t } from './messages.ts';

  interface Props {
    /** Called when an emptying starts or ends. */
    onChange?: () => void;
  }
  let { onChange }: Props = $props();

  const app = getApp();
  // A lost connection has its own banner, and the reconnection refreshes this one.
  const query = liveQuery(app, () => app.client.emptying({}), {
    when: ({ type }) => type === 'trash',
    onValue: ({ emptying }, before) => {
      // An emptying may start and end between two requests.
      if (before !== null && (emptying === null || emptying.items !== before.emptying?.items)) onChange?.();
    },
  });
  const emptying = $derived(query.value?.emptying ?? null);

  const names = $derived(emptying?.waitingFor.map(({ member, name }) => visible(name || app.nameOf(member))) ?? []);
</script>

{#if emptying !== null}
  <Banner tone="info" testid="emptying">
    {t('emptyingProgress', { size: formatSize(emptying.bytes), count: names.length, devices: formatNames(names, 10) })}
  </Banner>
{/if}
