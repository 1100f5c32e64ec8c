<script lang="ts">
  /** Names the rule that colours a row, so that the colour is never the only sign. */
  import type { ColourRule } from '../../../../main/contract/index.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { tintOf } from './tints.ts';

  interface Props {
    rule: Pick<ColourRule, 'name' | 'colour'>;
  }
  let { rule }: Props = $props();

  const tint = $derived(tintOf(rule.colour));
  const name = $derived(visible(rule.name));
</script>

<span
  class="rule-mark truncate"
  style:color={tint.ink}
  style:background={tint.fill}
  title={name}
  data-testid="rule-mark"
>
  {name}
</span>

<style>
  span {
    display: inline-block;
    flex: none;
    width: fit-content;
    max-width: 100%;
    padding: 0 0.375rem;
    border: 1px solid color-mix(in srgb, currentcolor 35%, transparent);
    border-radius: var(--radius-round);
    font-size: var(--size-xs);
    font-weight: var(--weight-medium);
    line-height: 1.125rem;
    vertical-align: middle;
  }
</style>
