<script lang="ts">
  /** Renders a message whose `<time/>` tag stands for a relative time. */
  import type { MessagePart } from '../../../main/shared/i18n/translator.ts';
  import RelativeTime from '../../context/RelativeTime.svelte';
  import Message from '../../ui/Message.svelte';

  let { parts, at }: { parts: readonly MessagePart[]; at: string } = $props();
</script>

<Message {parts}>
  {#snippet time()}<RelativeTime {at} />{/snippet}
</Message>
