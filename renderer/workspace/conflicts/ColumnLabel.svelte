<script lang="ts">
  /** A version's name, in the colour that the version keeps throughout the screen. */
  import { versionColor } from './labels.ts';
  import { t } from './messages.ts';

  interface Props {
    /** 0 is the base, which needs no `name`. */
    number: number;
    name?: string | undefined;
  }
  let { number, name = '' }: Props = $props();
</script>

<span class="label" style:--ink={versionColor(number)}>{number === 0 ? t('before') : name}</span>

<style>
  .label {
    min-width: 0;
    padding: 0 0.3125rem;
    border: 1px solid currentcolor;
    border-radius: var(--radius-s);
    background: var(--surface);
    color: var(--ink);
    font-family: var(--font);
    font-size: 0.6875rem;
    font-weight: var(--weight-strong);
    line-height: 1.125rem;
    overflow-wrap: anywhere;
  }
</style>
