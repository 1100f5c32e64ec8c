<script lang="ts">
  /** Dark on white in either theme: readers of QR codes expect it so. */
  import { qrPath } from './qr-path.ts';

  interface Props {
    text: string;
    /** A description for people who do not see it. */
    label: string;
  }
  let { text, label }: Props = $props();
  const code = $derived(qrPath(text));
</script>

<svg
  role="img"
  aria-label={label}
  viewBox="0 0 {code.size} {code.size}"
  shape-rendering="crispEdges"
  data-testid="qr-code"
>
  <rect width={code.size} height={code.size} fill="#fff" />
  <path d={code.d} fill="#000" />
</svg>

<style>
  svg {
    display: block;
    width: 100%;
    border-radius: var(--radius-m);
  }
</style>
