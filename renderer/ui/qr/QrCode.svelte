<script lang="ts">
  /** Always dark on white, which QR scanners expect. */
  import { qrPath } from './qr-path.ts';

  interface Props {
    text: string;
    /** The accessible name. */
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
