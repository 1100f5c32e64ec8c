<script lang="ts">
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import type { Doctor } from './doctor.svelte.ts';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import FindingCard from './FindingCard.svelte';
  import { t } from './messages.ts';

  interface Props {
    doctor: Doctor;
  }
  let { doctor }: Props = $props();
</script>

{#if doctor.query.error !== null}
  <div class="error">
    <ErrorText error={doctor.query.error} small testid="doctor-error" />
  </div>
{/if}
{#if doctor.report !== null}
  <ul class="findings" aria-label={t('findings')} data-testid="findings" data-verdict={doctor.report.verdict}>
    {#each doctor.report.findings as finding (finding.id)}<FindingCard {finding} />{/each}
  </ul>
{:else if doctor.query.error === null}
  <div class="loading"><Spinner label={t('checking')} /></div>
{/if}

<style>
  .error {
    padding-top: var(--space-3);
  }
  .loading {
    display: grid;
    place-items: center;
    min-height: 8rem;
    color: var(--text-muted);
  }
  .findings > :global(li + li) {
    border-top: 1px solid var(--line);
  }
</style>
