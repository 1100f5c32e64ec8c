<script lang="ts">
  import Later from '../../ui/Lazy.svelte';
  import type { EncryptionChoice } from './encryption-choice.svelte.ts';

  const { choice }: { choice: EncryptionChoice } = $props();
  const dialog = () => import('../settings/encryption/EncryptDialog.svelte');
</script>

<!-- Unlike an if block, this keeps the question while the dialog closes. -->
{#each choice.question === null ? [] : [choice.question] as question (question)}
  <Later load={dialog}>
    {#snippet children(EncryptDialog)}<EncryptDialog {...question} />{/snippet}
  </Later>
{/each}
