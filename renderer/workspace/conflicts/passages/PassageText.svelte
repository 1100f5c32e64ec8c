<script lang="ts">
  /** One version of a passage, with its changes marked. */
  import type { Cell } from '../../../../main/shared/merge/decision.ts';
  import { isBlankLine } from '../../../../main/shared/merge/outline.ts';
  import { textIn } from '../../../../main/shared/merge/text-merge.ts';
  import type { NamedDecision } from '../model/merge-model.ts';
  import NoteText from './NoteText.svelte';
  import { t } from './messages.ts';

  interface Props {
    decision: NamedDecision;
    cell: Cell | undefined;
    showsReplaced?: boolean;
  }
  let { decision, cell, showsReplaced = false }: Props = $props();

  const { base, cells, enclosure } = $derived(decision);
  const text = $derived(cell === undefined ? '' : textIn(cell));
  /** Without the original, a version is compared with another version. */
  const other = $derived(base ?? cells.find((one) => one.is === 'value' && textIn(one) !== text));
  const hadText = $derived(base !== undefined && !isBlankLine(textIn(base)));
</script>

{#if isBlankLine(text) && !(showsReplaced && hadText)}
  <i class="small-print">{t(hadText ? 'removed' : 'blank')}</i>
{:else}
  <NoteText {text} against={other && textIn(other)} {showsReplaced} isMarkdown={enclosure !== undefined} {enclosure} />
{/if}
