<script lang="ts">
  /** Where this device keeps things, where others find it. */
  import { Copy } from '@lucide/svelte';
  import IconButton from '../../ui/IconButton.svelte';
  import { httpWords, keyWords } from './access-words.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { notify } from '../../ui/notices.ts';

  const app = getApp();
  const rows = $derived.by(() => {
    const { status, self } = app;
    if (status === null) return [];
    return [
      {
        label: 'Machine',
        value: self?.machine ?? '',
        hint: 'Copies go to different machines. Two members on one machine count as one.',
        copies: false,
      },
      { label: 'Team', value: status.team?.name ?? '', hint: '', copies: false },
      {
        label: 'Data folder',
        value: status.dataDir,
        hint: 'Everything that this device keeps, with its key. Do not run two copies of it.',
        copies: true,
      },
      { label: 'Key', ...keyWords(status.access), copies: true },
      { label: 'HTTP access', ...httpWords(status.access), copies: status.access.http !== null },
      { label: 'Device id', value: status.memberId, hint: '', copies: true },
      {
        label: 'Words',
        value: self?.words.join(' ') ?? '',
        hint: 'Of this device’s key. Whoever sees the same words elsewhere sees this device.',
        copies: false,
      },
      {
        label: 'Addresses',
        value: status.listen.join('\n'),
        hint: status.listen.length === 0 ? 'Others cannot reach this device now.' : '',
        copies: status.listen.length > 0,
      },
      { label: 'Version', value: status.version, hint: '', copies: false },
    ];
  });

  async function copy(label: string, value: string): Promise<void> {
    try {
      await navigator.clipboard.writeText(value);
      notify('success', `${label} copied`);
    } catch {
      notify('error', 'The system did not let it be copied. Select the text instead.');
    }
  }
</script>

<section aria-labelledby="settings-device" data-testid="settings-device">
  <h2 id="settings-device">This device</h2>
  <dl>
    {#each rows as { label, value, hint, copies } (label)}
      <div>
        <dt>{label}</dt>
        <dd>
          <span class={['value', { code: copies }]}>{value === '' ? '–' : value}</span>
          {#if copies}<IconButton label={`Copy: ${label}`} onclick={() => void copy(label, value)}>
              <Copy />
            </IconButton>{/if}
          {#if hint !== ''}<span class="hint">{hint}</span>{/if}
        </dd>
      </div>
    {/each}
  </dl>
</section>

<style>
  h2 {
    padding-bottom: var(--space-3);
  }
  dl {
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
  }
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
  dt {
    color: var(--text-muted);
    font-size: var(--size-s);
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
    color: var(--text-muted);
    font-size: var(--size-xs);
  }
</style>
