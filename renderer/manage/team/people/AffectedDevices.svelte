<script lang="ts">
  /** The devices that a change for one person applies to. */
  import { Laptop, Smartphone } from '@lucide/svelte';
  import type { PhoneAccess } from '../../../../main/contract/index.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import MemberWords from '../../../ui/words/MemberWords.svelte';
  import type { DeviceGroup } from './groups.ts';
  import { t } from '../messages.ts';

  interface Props {
    group: DeviceGroup;
    /** What the phones get. */
    access: PhoneAccess;
  }
  let { group, access }: Props = $props();

  const app = getApp();
</script>

<ul class="stack-s" data-testid="affected-devices">
  {#each group.members as member (member.memberId)}
    <li class="inline">
      <Laptop size={16} aria-hidden="true" />
      <div>
        <p>{member.name}</p>
        <MemberWords words={member.words} />
      </div>
    </li>
  {/each}
  {#each group.phones as { phoneId, name, memberId } (memberId + phoneId)}
    {const follows = $derived(group.members.some((member) => member.memberId === memberId))}
    {const computer = $derived(app.members.find((member) => member.memberId === memberId))}
    {const device = $derived(app.nameOf(memberId))}
    <li class="inline">
      <Smartphone size={16} aria-hidden="true" />
      <div>
        <p>{visible(name)}</p>
        <p class="fine-print">{t('through', { device })}</p>
        {#if !follows && access === 'editor' && computer?.access === 'reader'}
          <p class="fine-print warning">{t('phoneOnReader', { device })}</p>
        {:else if !follows && computer?.liveness !== 'alive'}
          <p class="fine-print warning">{t('phoneChangesLater', { device })}</p>
        {/if}
      </div>
    </li>
  {/each}
</ul>
<p class="small-print">{t('checkDevices')}</p>

<style>
  div {
    flex: 1;
    overflow-wrap: anywhere;
  }
  .warning {
    color: var(--warn);
  }
</style>
