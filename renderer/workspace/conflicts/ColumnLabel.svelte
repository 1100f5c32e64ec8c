<script lang="ts">
  /** A version's number, which is also its shortcut key. Each version keeps one colour throughout the screen. */
  import { t } from './messages.ts';

  interface Props {
    /** 0 is the base. */
    number: number;
  }
  let { number }: Props = $props();
</script>

<span class="label" data-column={number === 0 ? 0 : ((number - 1) % 5) + 1}>{number === 0 ? t('before') : number}</span>

<style>
  .label {
    --ink: var(--sibling-0);
    flex: none;
    padding: 0 0.3125rem;
    border: 1px solid currentcolor;
    border-radius: var(--radius-s);
    background: var(--surface);
    color: var(--ink);
    font-family: var(--font);
    font-size: 0.6875rem;
    font-weight: var(--weight-strong);
    line-height: 1.125rem;
    white-space: nowrap;
  }
  .label[data-column='1'] {
    --ink: var(--sibling-1);
  }
  .label[data-column='2'] {
    --ink: var(--sibling-2);
  }
  .label[data-column='3'] {
    --ink: var(--sibling-3);
  }
  .label[data-column='4'] {
    --ink: var(--sibling-4);
  }
  .label[data-column='5'] {
    --ink: var(--sibling-5);
  }
</style>
