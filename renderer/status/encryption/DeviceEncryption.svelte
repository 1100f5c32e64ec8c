<script lang="ts">
  /** A device's encryption in Team, as a button that opens the explanation. */
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import { writerOfMember, writerText } from '../../client/writer.ts';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import EncryptionAdvice from './EncryptionAdvice.svelte';
  import EncryptionIcon from './EncryptionIcon.svelte';
  import { indicatorOf } from './indicator.ts';
  import { t } from './messages.ts';

  const { member }: { member: MemberInfo } = $props();
  const { encryption, status } = $derived(member);
  const name = $derived(writerText(writerOfMember(member)));
  const title = $derived(t('state', { state: indicatorOf(encryption) }));
  let isOpen = $state(false);
</script>

<button
  type="button"
  data-testid="disk-encryption"
  aria-haspopup="dialog"
  aria-label={t('stateOf', { state: title, name })}
  onclick={() => (isOpen = true)}
>
  <EncryptionIcon {encryption} />{title}
</button>
<Dialog open={isOpen} {title} description={name} onClose={() => (isOpen = false)}>
  <EncryptionAdvice {encryption} isFormer={status === 'left' || status === 'removed'} />
</Dialog>

<style>
  button {
    display: inline-flex;
    align-items: baseline;
    gap: var(--space-1);
    padding: 0;
    border: 0;
    background: none;
    color: var(--text-muted);
    font-size: var(--size-s);
    line-height: 1.5rem;
    text-align: start;
    cursor: pointer;
  }
  button:hover {
    text-decoration: underline;
  }
</style>
