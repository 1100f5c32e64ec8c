<script lang="ts">
  /** States a rule of expiry: above its folder, or as a warning before something comes under it. */
  import type { Expiry } from '../../../main/contract/index.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import { t } from './messages.ts';
  import { problemTexts, ruleText } from './rule-text.ts';

  let { rule, use = 'arrival' }: { rule: Expiry; use?: 'folder' | 'arrival' | 'mirror' | undefined } = $props();

  const problems = $derived.by(() => {
    const { paused, ...unpaused } = rule;
    // During these pauses, other devices still apply the rule.
    return problemTexts(paused === 'alone' || paused === 'clocks' ? unpaused : rule);
  });
</script>

<Banner tone={use === 'folder' && problems.length === 0 ? 'info' : 'warn'} testid="expiry-{use}">
  {ruleText(rule)}
  {#if use === 'mirror'}<strong>{t('leavesDisk')}</strong>{/if}
  {#if problems.length > 0}
    <strong>{problems.join(' ')}</strong>
  {:else if use !== 'folder' && rule.field !== undefined}
    <strong>{t('oldRowsGo')}</strong>
  {/if}
</Banner>
