<script lang="ts">
  /** Says what switching access on changes, and switches it on. */
  import { messageOf } from '../../client/client.ts';
  import { formatNames } from '../../client/history-text.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { t } from './messages.ts';

  interface Props {
    onEnabled?: () => void;
  }
  let { onEnabled }: Props = $props();

  const app = getApp();
  const behind = $derived(app.status?.level?.behind.map(({ memberId }) => app.nameOf(memberId)) ?? []);
  let busy = $state(false);
  let error = $state<string | null>(null);

  async function enable(): Promise<void> {
    const done = onEnabled;
    [busy, error] = [true, null];
    try {
      await app.client.enableAccess({ enabled: true });
      await app.refreshTeam();
      done?.();
    } catch (failure) {
      error = messageOf(failure);
    }
    busy = false;
  }
</script>

<div class="enable" data-testid="enable-access">
  <ul>
    <li>{t('enableSelf')}</li>
    <li>{t('enableOthers')}</li>
    <li><strong>{t('enableFinal')}</strong></li>
  </ul>
  {#if error !== null}
    <p class="error" role="alert">{error}</p>
  {:else if behind.length > 0}
    <p class="warning" data-testid="access-needs-update">{t('enableUpdate', { names: formatNames(behind, 10) })}</p>
  {/if}
  <Button variant="primary" {busy} data-testid="confirm-access" onclick={() => void enable()}>{t('enable')}</Button>
</div>

<style>
  .enable {
    display: grid;
    justify-items: end;
    gap: var(--space-3);
  }

  ul {
    display: grid;
    gap: var(--space-2);
    padding-left: var(--space-5);
    list-style: disc;
  }

  ul,
  p {
    justify-self: stretch;
  }

  .warning {
    color: var(--warn);
  }

  .error {
    color: var(--danger);
  }
</style>
