<script lang="ts">
  /** Measures what takes the space when it is shown, and again when an emptying of the Trash starts or ends. */
  import type { SpaceReport } from '../../../main/contract/index.ts';
  import { messageOf } from '../../client/client.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import LoadingState from '../../context/LoadingState.svelte';
  import KeptFiles from '../local/KeptFiles.svelte';
  import DeviceSpace from './DeviceSpace.svelte';
  import EmptyingBanner from './EmptyingBanner.svelte';
  import EmptyTrashDialog from './EmptyTrashDialog.svelte';
  import TeamSpace from './TeamSpace.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  let report = $state.raw<SpaceReport | null>(null);
  let error = $state<string | null>(null);
  let isAsking = $state(false);
  let isMeasuring = $state(false);
  let isOutdated = false;

  async function measure(): Promise<void> {
    isOutdated = true;
    if (isMeasuring) return;
    isMeasuring = true;
    while (isOutdated) {
      isOutdated = false;
      try {
        [report, error] = [await app.client.space({}), null];
      } catch (failure) {
        [report, error] = [null, messageOf(failure)];
      }
    }
    isMeasuring = false;
  }
  void measure();
</script>

<EmptyingBanner onChange={() => void measure()} />
{#if report === null}
  <LoadingState
    waiting={t('measuring')}
    title={t('notMeasured')}
    trouble={error}
    busy={isMeasuring}
    onRetry={() => void measure()}
  />
{:else}
  <DeviceSpace device={report.device} />
  <KeptFiles />
  <TeamSpace {report} onEmpty={() => (isAsking = true)} />
{/if}
{#if isAsking}<EmptyTrashDialog scope={{}} onClose={() => (isAsking = false)} />{/if}
