<script lang="ts">
  /** One page of labels. It has its true size in print, and fills its container on the screen. */
  import { visible, visibleText } from '../../../main/shared/visible.ts';
  import { qrPath } from '../../ui/qr/qr-path.ts';
  import { t } from '../paper/messages.ts';
  import type { LabelFormat, Placed } from './formats.ts';
  import type { Label } from './label-source.svelte.ts';

  interface Props {
    format: LabelFormat;
    labels: readonly Placed<Label>[];
  }
  let { format, labels }: Props = $props();

  const [width, height] = $derived(format.label);
  /** The side of the code with its quiet zone, in millimetres. */
  const side = $derived(Math.min(height, width * 0.45));
  const font = $derived(Math.min(3.8, height / 8.5));
</script>

<div
  class="page"
  data-paper={format.paper}
  style:--page-width={format.page[0]}
  style:--page-height={format.page[1]}
  style:--width={width}
  style:--height={height}
  style:--side={side}
  style:--font={font}
>
  {#each labels as { label, left, top } (label.id)}
    {const code = $derived(qrPath(label.id, 'quartile'))}
    <div class="label" style:--left={left} style:--top={top} data-testid="label">
      <svg viewBox="0 0 {code.size} {code.size}" shape-rendering="crispEdges" aria-hidden="true">
        <path d={code.d} />
      </svg>
      <div class="texts">
        {#if label.inConflict}<p class="conflict">{t('conflict')}</p>{/if}
        <p class="title">{visible(label.title)}</p>
        {#if label.detail !== ''}<p class="detail">{visibleText(label.detail)}</p>{/if}
        <p class="id">{label.id.replaceAll(/.{4}(?=.)/g, '$& ')}</p>
      </div>
    </div>
  {/each}
</div>

<style>
  .page {
    --mm: calc(100cqw / var(--page-width));
    position: relative;
    width: calc(var(--page-width) * var(--mm));
    height: calc(var(--page-height) * var(--mm));
    overflow: hidden;
    background: white;
    color: black;
    forced-color-adjust: none;
  }
  .label {
    position: absolute;
    top: calc(var(--top) * var(--mm));
    left: calc(var(--left) * var(--mm));
    display: flex;
    align-items: center;
    width: calc(var(--width) * var(--mm));
    height: calc(var(--height) * var(--mm));
    padding-right: calc(var(--side) * var(--mm) / 8);
    overflow: hidden;
    font-size: calc(var(--font) * var(--mm));
    line-height: 1.2;
  }
  svg {
    flex: none;
    width: calc(var(--side) * var(--mm));
    fill: black;
  }
  .texts {
    display: grid;
    flex: 1;
    gap: 0.2em;
    min-width: 0;
  }
  p {
    overflow: hidden;
    overflow-wrap: anywhere;
  }
  .title {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
    font-weight: var(--weight-strong);
  }
  .detail {
    font-size: 0.9em;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .conflict {
    justify-self: start;
    padding-inline: 0.3em;
    border: 1px solid;
    font-size: 0.8em;
    font-weight: var(--weight-strong);
  }
  /* An ellipsis would hide the second value. */
  .conflict ~ .detail {
    white-space: normal;
  }
  .id {
    font-family: var(--font-mono);
    font-size: max(0.6em, 1.9 * var(--mm));
  }
  @media screen {
    .label {
      outline: 1px dashed #b5bcb8;
      outline-offset: -1px;
    }
  }
  @media print {
    .page {
      --mm: 1mm;
      /* A page of exactly the paper's height can overflow by rounding, which would add an empty page. */
      height: calc(var(--page-height) * 1mm - 0.5mm);
    }
    .page:not(:last-child) {
      break-after: page;
    }
    [data-paper='a4'] {
      page: label-a4;
    }
    [data-paper='letter'] {
      page: label-letter;
    }
    [data-paper='62x29'] {
      page: label-62x29;
    }
    [data-paper='57x32'] {
      page: label-57x32;
    }
    [data-paper='89x36'] {
      page: label-89x36;
    }
  }
  @page label-a4 {
    size: A4;
    margin: 0;
  }
  @page label-letter {
    size: letter;
    margin: 0;
  }
  @page label-62x29 {
    size: 62mm 29mm;
    margin: 0;
  }
  @page label-57x32 {
    size: 57mm 32mm;
    margin: 0;
  }
  @page label-89x36 {
    size: 89mm 36mm;
    margin: 0;
  }
</style>
