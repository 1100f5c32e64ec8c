<script lang="ts">
  /** Shows the position, the replicas and the versions of the key that was looked up. */
  import { RefreshCw, X } from '@lucide/svelte';
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import { replicasOf } from './ownership.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import type { RingScreen } from './ring.svelte.ts';
  import VectorTable from './VectorTable.svelte';
  import Message from '../../ui/Message.svelte';
  import { t } from './messages.ts';
  import { visibleKey } from '../../../main/shared/visible.ts';
  import { folderName } from '../../client/folder-names.ts';
  import { pausableInterval } from '../../ui/pause.ts';

  interface Props {
    screen: RingScreen;
    members: readonly MemberInfo[];
  }
  let { screen, members }: Props = $props();

  const POLL_MS = 2_000;

  const app = getApp();
  const lookup = $derived(screen.lookup);
  const placement = $derived(lookup?.placement ?? null);
  const livenessOf = (id: string) => members.find(({ memberId }) => memberId === id)?.liveness;
  const rows = $derived(placement === null ? [] : replicasOf(placement, livenessOf));
  const kept = $derived(placement?.holders.length ?? 0);
  const versions = $derived(placement?.versions ?? []);
  const isConflict = $derived(versions.length > 1 && versions.some(({ deleted }) => !deleted));
  const isPartial = $derived(rows.some(({ state }) => state === 'unreachable'));
  /** An online primary lacks something, or a fallback can hand its copy over. */
  const isCatchingUp = $derived(
    kept > 0 &&
      rows.some(({ member, rank, state }) =>
        rank === null
          ? !isPartial && placement?.fallbacks.includes(member)
          : state !== 'kept' && livenessOf(member) === 'alive',
      ),
  );
  // No event reports that another device has caught up.
  $effect(() => {
    if (!isCatchingUp) return;
    return pausableInterval(() => void screen.refreshLookup(), POLL_MS);
  });
</script>

{#if lookup !== null}
  <section class="outlined" aria-labelledby="looked-up" data-testid="ring-answer" data-state={lookup.state}>
    <header>
      <h2 id="looked-up">
        <a href={hrefOf({ screen: 'keys', ...lookup.name })}>
          {visibleKey(folderName(lookup.name.bucket), lookup.name.key)}
        </a>
      </h2>
      <IconButton label={t('refresh')} onclick={() => void screen.refreshLookup()}><RefreshCw /></IconButton>
      <IconButton
        label={t('lookupClear')}
        data-testid="ring-lookup-clear"
        onclick={() => app.router.go({ screen: 'ring' })}
      >
        <X />
      </IconButton>
    </header>
    {#if lookup.state === 'failed'}
      <ErrorText error={lookup.message} small />
    {:else if placement === null}
      <p class="small-print"><Spinner /> {t('lookingUp')}</p>
    {:else}
      <p class="small-print" role="status">
        <Message
          parts={t.rich('position', {
            partition: String(placement.partition),
            position: placement.position.slice(0, 8),
          })}
        >
          {#snippet code(text: string)}<code title={placement.position}>{text}</code>{/snippet}
        </Message>
        {kept === 0 && !isPartial ? t('noCopies') : t('copiesOnDisk', { count: kept })}
        {#if isPartial}{t('maybeNewer')}{/if}
      </p>
      {#if placement.quorum !== undefined}
        <dl data-testid="ring-quorums">
          <div>
            <dt>{t('copiesN')}</dt>
            <dd>{placement.quorum.n}</dd>
          </div>
          <div>
            <dt>{t('readQuorum')}</dt>
            <dd>{placement.quorum.r}</dd>
          </div>
          <div>
            <dt>{t('writeQuorum')}</dt>
            <dd>{placement.quorum.w}</dd>
          </div>
        </dl>
      {/if}
      <VectorTable {placement} {rows} />
      {#if placement.actorsOmitted}
        <p class="fine-print">{t('actorsOmitted', { count: placement.actorsOmitted })}</p>
      {/if}
      {#if isConflict}
        <p class="conflict">
          {t('concurrentVersions')}
          <a href={hrefOf({ screen: 'merge', ...lookup.name })} data-testid="ring-merge">{t('compareVersions')}</a>
        </p>
      {/if}
    {/if}
  </section>
{/if}

<style>
  section {
    flex: 3 1 28rem;
    min-width: 0;
    padding: var(--space-3) var(--space-4);
    background: var(--surface);
  }
  header {
    display: flex;
    align-items: flex-start;
    gap: var(--space-2);
  }
  h2 {
    flex: 1;
    padding-top: var(--space-1);
    font-size: var(--size-m);
    overflow-wrap: anywhere;
  }
  code {
    font-family: var(--font-mono);
  }
  [role='status'] {
    padding-bottom: var(--space-2);
  }
  dl,
  dl > div {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-2);
  }
  dl {
    column-gap: var(--space-5);
    margin: 0 0 var(--space-3);
    font-size: var(--size-s);
  }
  dt {
    color: var(--text-muted);
  }
  dd {
    margin: 0;
    font-weight: var(--weight-strong);
  }
  .conflict {
    margin-top: var(--space-2);
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-m);
    background: var(--conflict-soft);
    color: var(--conflict);
    font-size: var(--size-s);
  }
  .conflict a {
    color: inherit;
    font-weight: var(--weight-strong);
    text-decoration: underline;
  }
</style>
