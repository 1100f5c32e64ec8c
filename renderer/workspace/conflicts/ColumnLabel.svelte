<script lang="ts">
  /** A version's number, which is also its shortcut key. Each version keeps one colour throughout the screen. */
  import { versionColor } from './labels.ts';
  import { t } from './messages.ts';

  interface Props {
    /** 0 is the base. */
    number: number;
  }
  let { number }: Props = $props();
</script>

<span class="label" style:--ink={versionColor(number)}>{number === 0 ? t('before') : number}</span>

<style>
  .label {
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
</style>
