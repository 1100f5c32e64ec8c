<script lang="ts">
  /** Compares two binary values by size, type and fingerprint. */
  import type { BytesFacts } from './compare.ts';
  import { formatSize } from '../../ui/format/size.ts';
  import { t } from './messages.ts';

  interface Props {
    /** `null` for a deletion. */
    then: BytesFacts | null;
    now: BytesFacts | null;
  }
  let { then, now }: Props = $props();
  const rows = $derived([
    { label: t('then'), facts: then },
    { label: t('now'), facts: now },
  ]);
</script>

<table data-testid="history-bytes">
  <thead>
    <tr>
      <td></td>
      <th scope="col">{t('size')}</th>
      <th scope="col">{t('type')}</th>
      <th scope="col">{t('fingerprint')}</th>
    </tr>
  </thead>
  <tbody>
    {#each rows as { label, facts } (label)}
      <tr>
        <th scope="row">{label}</th>
        {#if facts === null}
          <td colspan="3">{t('deletedValue')}</td>
        {:else}
          <td>{formatSize(facts.bytes)}</td>
          <td>{facts.contentType}</td>
          <td class="hash">{facts.hash}</td>
        {/if}
      </tr>
    {/each}
  </tbody>
</table>
<p class="small-print">{t('binaryNote')}</p>

<style>
  table {
    border-collapse: collapse;
  }
  th,
  td {
    padding: var(--space-2) var(--space-4) var(--space-2) 0;
    border-bottom: 1px solid var(--line);
    font-size: var(--size-s);
    text-align: left;
  }
  thead th {
    color: var(--text-muted);
    font-weight: var(--weight-medium);
  }
  .hash {
    font-family: var(--font-mono);
  }
  p {
    padding-top: var(--space-3);
  }
</style>
