<script lang="ts">
  /** Says what switching access on changes, and switches it on. */
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { t } from './messages.ts';

  interface Props {
    onEnabled?: () => void;
  }
  let { onEnabled }: Props = $props();

  const app = getApp();
  const enable = action(async () => {
    const done = onEnabled;
    await app.client.enableAccess({ enabled: true });
    await app.refreshTeam();
    done?.();
  });
</script>

<div class="enable stack" data-testid="enable-access">
  <ul class="stack-s">
    <li>{t('enableSelf')}</li>
    <li>{t('enableOthers')}</li>
    <li><strong>{t('enableFinal')}</strong></li>
  </ul>
  <ErrorText error={enable.error} />
  <Button variant="primary" busy={enable.isBusy} data-testid="confirm-access" onclick={() => void enable.run()}>
    {t('enable')}
  </Button>
</div>

<style>
  .enable {
    justify-items: end;
  }

  ul {
    padding-left: var(--space-5);
    list-style: disc;
  }

  .enable > :global(:is(ul, p)) {
    justify-self: stretch;
  }
</style>
