<script lang="ts">
  /** Shows an emptying of the Trash that is in progress, and names the devices that it waits for. */
  import { onDestroy } from 'svelte';
  import type { Emptying } from '../../../main/contract/index.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { formatNames } from '../../client/history-text.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Banner from '../../ui/Banner.svelte';
  import { formatSize } from '../../ui/size.ts';
  import { t } from './messages.ts';

  interface Props {
    /** Called when an emptying starts or ends. */
    onChange?: () => void;
  }
  let { onChange }: Props = $props();

  const app = getApp();
  let emptying = $state.raw<Emptying | null>(null);
  let latest = 0;

  async function refresh(): Promise<void> {
    const request = (latest += 1);
    // A lost connection has its own banner, and the reconnection refreshes this one.
    const result = await app.client.emptying({}).catch(() => null);
    if (result === null || request !== latest) return;
    // An emptying may start and end between two requests.
    const isOther = result.emptying === null || result.emptying.items !== emptying?.items;
    ({ emptying } = result);
    if (isOther && request > 1) onChange?.();
  }
  void refresh();
  onDestroy(app.onEvent(({ type }) => type === 'trash' && void refresh()));
  onDestroy(app.onReconnect(() => void refresh()));

  const names = $derived(emptying?.waitingFor.map(({ member, name }) => visible(name || app.nameOf(member))) ?? []);
</script>

{#if emptying !== null}
  <Banner tone="info" testid="emptying">
    {t('emptyingProgress', { size: formatSize(emptying.bytes), count: names.length, devices: formatNames(names, 10) })}
  </Banner>
{/if}
