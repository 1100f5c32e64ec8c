<script lang="ts">
  /** Explains a device's report, and lists the steps for its system. */
  import type { DiskEncryption } from '../../../main/contract/index.ts';
  import { exactTime } from '../../ui/format/time.ts';
  import { indicatorOf } from './indicator.ts';
  import { t } from './messages.ts';

  const { encryption, isFormer = false }: { encryption: DiskEncryption | undefined; isFormer?: boolean } = $props();
  const state = $derived(indicatorOf(encryption));
  const needsAdvice = $derived(!isFormer && (state === 'off' || state === 'unknown'));
  const system = $derived(needsAdvice ? encryption?.system : null);
</script>

<div class="stack-s" data-testid="encryption-advice">
  <p>{t('meaning', { state })}</p>
  {#if encryption?.dataFolder === 'on'}
    <p>{t('otherFiles', { disk: encryption.state })}</p>
  {:else if encryption?.dataFolder === 'off'}
    <p>
      {t('dataPlain')}
      {#if needsAdvice}{t('dataAdvice')}{/if}
    </p>
  {/if}
  {#if system}
    <p><strong>{t('steps', { system })}</strong></p>
    <ol>
      <li>{t('firstStep', { system })}</li>
      <li>{t('secondStep', { system })}</li>
      <li>{t('lastStep')}</li>
    </ol>
  {/if}
  <p class="fine-print">
    {encryption?.at ? t('reported', { time: exactTime(encryption.at) }) : t('notReported')}
    {#if system}{t('checksAgain')}{/if}
  </p>
</div>

<style>
  ol {
    display: grid;
    gap: var(--space-1);
    margin: 0;
    padding-inline-start: var(--space-5);
    list-style: decimal;
  }
</style>
