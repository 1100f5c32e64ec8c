<script lang="ts">
  /** Lists, creates and revokes this device's scoped tokens. */
  import type { TokenInfo } from '../../../../main/contract/index.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { folderName } from '../../../client/folder-names.ts';
  import { liveQuery } from '../../../client/live-query.svelte.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import { exactTime } from '../../../ui/format/time.ts';
  import { t } from './messages.ts';
  import NewTokenDialog from './NewTokenDialog.svelte';

  /** The command line changes tokens without an event. */
  const REFRESH_MS = 5_000;

  const app = getApp();
  const list = liveQuery(app, () => app.client.tokens({}), { everyMs: REFRESH_MS });
  const tokens = $derived(list.value?.tokens ?? []);
  let isCreating = $state(false);
  let revokedId = $state<string>();
  /** The question closes when its token leaves the list, whoever revoked it. */
  const revoked = $derived(tokens.find(({ id }) => id === revokedId));
  let footer = $state<HTMLElement>();

  const revoke = action(async (id: string) => {
    await app.client.revokeToken({ id }).finally(list.refresh);
  });

  // The button that opened the question has disappeared with its row.
  $effect(() => {
    if (revokedId !== undefined && revoked === undefined) footer?.querySelector('button')?.focus();
  });

  function scopeText({ buckets, write, metrics }: TokenInfo): string {
    if (metrics === true) return t('metricsOnly');
    return t(write ? 'changes' : 'reads', { folders: buckets.map((bucket) => folderName(bucket)).join(', ') });
  }
</script>

<section aria-labelledby="settings-tokens" data-testid="settings-tokens">
  <h2 class="card-title" id="settings-tokens">{t('heading')}</h2>
  <ul class="outlined">
    {#each tokens as token (token.id)}
      <li class="inline" data-testid="token">
        <div>
          <strong>{visible(token.name)}</strong>
          <p class="small-print">{scopeText(token)}</p>
          <p class="fine-print">{t('created', { time: exactTime(token.createdAt) })}</p>
        </div>
        <Button
          aria-label={t('revokeNamed', { name: visible(token.name) })}
          data-testid="token-revoke"
          onclick={() => {
            revoke.clearError();
            revokedId = token.id;
          }}
        >
          {t('revoke')}
        </Button>
      </li>
    {/each}
    <li class="inline" bind:this={footer}>
      <div>
        <p class="small-print">{t('hint')}</p>
        <ErrorText error={list.error} small />
      </div>
      <Button data-testid="token-new" onclick={() => (isCreating = true)}>{t('newToken')}</Button>
    </li>
  </ul>
</section>

{#if isCreating}<NewTokenDialog onCreated={() => list.outdate()} onClose={() => (isCreating = false)} />{/if}
{#if revoked !== undefined}
  <ConfirmDialog
    title={t('revokeTitle', { name: visible(revoked.name) })}
    description={t('revokeText')}
    label={t('revoke')}
    variant="danger"
    prefersCancel
    busy={revoke.isBusy}
    error={revoke.error}
    confirmTestid="token-revoke-confirm"
    onConfirm={() => revoke.run(revoked.id)}
    onClose={() => (revokedId = undefined)}
  />
{/if}

<style>
  ul {
    padding: 0;
    list-style: none;
  }
  li {
    flex-wrap: wrap;
    padding: var(--space-3) var(--space-4);
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  li > div {
    flex: 1 1 12rem;
    overflow-wrap: anywhere;
  }
</style>
