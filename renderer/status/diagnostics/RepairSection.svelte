<script lang="ts">
  /** Shows the last anti-entropy round, and runs one with every online member on request. */
  import { Wrench } from '@lucide/svelte';
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import RelativeTime from '../../context/RelativeTime.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { t } from './messages.ts';
  import { reportText, roundText } from './repair-text.ts';

  interface Props {
    members: readonly MemberInfo[];
    onRepaired: () => Promise<void>;
  }
  let { members, onRepaired }: Props = $props();

  const app = getApp();
  const rounds = $derived(app.status?.antiEntropy);
  let result = $state('');
  const repair = action(async () => {
    result = '';
    const before = members;
    result = reportText(await app.client.repair({}), before);
    await Promise.all([app.refreshTeam(), onRepaired()]);
  });
</script>

<section class="stack-s" aria-labelledby="ring-repair" tabindex="-1" data-section="repair">
  <h2 id="ring-repair">{t('repairTitle')}</h2>
  {#if app.isReader}
    <p class="small-print">{t('readerRepair')}</p>
  {:else if rounds?.last && rounds.lastRound !== null}
    <dl data-testid="ring-last-repair">
      <dt>{t('lastRepair')}</dt>
      <dd><RelativeTime at={rounds.lastRound} /></dd>
      <dt>{t('comparedWith')}</dt>
      <dd>{app.nameOf(rounds.last.member)}</dd>
      <dt>{t('repairResult')}</dt>
      <dd>{roundText(rounds.last)}</dd>
    </dl>
  {:else}
    <p class="small-print">{t('noRepairYet')}</p>
  {/if}
  <div>
    <Button busy={repair.isBusy} data-testid="ring-repair" onclick={() => void repair.run()}>
      {#if !repair.isBusy}<Wrench aria-hidden="true" />{/if}{t('repairNow')}
    </Button>
  </div>
  <p role="status" data-testid="ring-repair-result">{result}</p>
  <ErrorText error={repair.error} small />
</section>

<style>
  section,
  h2 {
    font-size: var(--size-s);
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--space-1) var(--space-3);
    margin: 0;
  }
  dt {
    color: var(--text-muted);
  }
  dd {
    margin: 0;
    overflow-wrap: anywhere;
  }
</style>
