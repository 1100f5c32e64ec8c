<script lang="ts">
  import { CircleAlert } from '@lucide/svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import { formatJsonError, type JsonSyntaxError } from '../../../../main/shared/merge/json-source.ts';
  import { t } from './messages.ts';

  interface Props {
    text: string;
    fault: JsonSyntaxError;
    onGo: () => void;
  }
  let { text, fault, onGo }: Props = $props();
</script>

<div class="fault inline-s" data-testid="json-fault">
  <CircleAlert size={16} aria-hidden="true" />
  <p role="status">{formatJsonError(text, fault)}</p>
  <Button variant="ghost" data-testid="json-fault-go" onclick={onGo}>{t('goToError')}</Button>
</div>

<style>
  .fault {
    flex: none;
    min-height: 2.75rem;
    padding: var(--space-1) var(--space-3) var(--space-1) var(--space-5);
    border-top: 1px solid var(--line);
    background: var(--danger-soft);
    color: var(--danger);
    font-size: var(--size-s);
  }
  p {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .fault :global(svg) {
    flex: none;
  }
  .fault :global(.button) {
    color: var(--danger);
  }
</style>
