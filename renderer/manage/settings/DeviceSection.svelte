<script lang="ts">
  /** This device's paths, addresses and identity. */
  import { Copy } from '@lucide/svelte';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import { httpText, keyText } from './access-text.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { copyAndNotify } from '../../ui/feedback/notices.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const rows = $derived.by(() => {
    const { status, self } = app;
    if (status === null) return [];
    return [
      { label: t('machine'), value: self?.machine ?? '', hint: t('machineHint'), copies: false },
      { label: t('team'), value: app.teamTitle, hint: '', copies: false },
      { label: t('dataFolder'), value: status.dataDir, hint: t('dataFolderHint'), copies: true },
      { label: t('key'), ...keyText(status.access), copies: true },
      { label: t('httpAccess'), ...httpText(status.access), copies: status.access.http !== null },
      { label: t('deviceId'), value: status.memberId, hint: '', copies: true },
      { label: t('sixWords'), value: self?.words.join(' ') ?? '', hint: t('sixWordsHint'), copies: false },
      {
        label: t('addresses'),
        value: status.listen.join('\n'),
        hint: status.listen.length === 0 ? t('noAddresses') : '',
        copies: status.listen.length > 0,
      },
      { label: t('version'), value: status.version, hint: '', copies: false },
    ];
  });

  function copy(label: string, value: string): void {
    void copyAndNotify(value, t('copied', { label }), t('copyFailed'));
  }
</script>

<section aria-labelledby="settings-device" data-testid="settings-device">
  <h2 class="card-title" id="settings-device">{t('thisDevice')}</h2>
  <dl class="outlined">
    {#each rows as { label, value, hint, copies } (label)}
      <div>
        <dt class="small-print">{label}</dt>
        <dd>
          <span class={['value', { code: copies }]}>{value === '' ? '–' : value}</span>
          {#if copies}
            <IconButton label={t('copy', { label })} onclick={() => copy(label, value)}>
              <Copy />
            </IconButton>
          {/if}
          {#if hint !== ''}<span class="hint fine-print">{hint}</span>{/if}
        </dd>
      </div>
    {/each}
  </dl>
</section>

<style>
  dl > div {
    display: grid;
    grid-template-columns: 8rem minmax(0, 1fr);
    gap: var(--space-3);
    align-items: center;
    min-height: 2.75rem;
    padding: var(--space-2) var(--space-4);
  }
  dl > div + div {
    border-top: 1px solid var(--line);
  }
  dd {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-2);
  }
  .value {
    overflow-wrap: anywhere;
    white-space: pre-line;
  }
  .code {
    font-family: var(--font-mono);
    font-size: var(--size-xs);
  }
  .hint {
    width: 100%;
  }
</style>
