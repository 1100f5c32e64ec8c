<script lang="ts">
  /** The logo. `index.html` has a copy. */
  interface Props {
    size?: number;
    stroke?: number;
  }
  let { size = 20, stroke = 2 }: Props = $props();
</script>

<svg
  viewBox="0 0 24 24"
  width={size}
  height={size}
  fill="none"
  stroke="currentColor"
  stroke-width={stroke}
  aria-hidden="true"
>
  <path d="M20 4c.7 9-3.6 15-10 15a6 6 0 0 1-6-6c0-5.500 6.500-9.200 16-9Z" stroke-linejoin="round" />
  <path d="M3.500 20.500c3-5 6.500-8.500 11.500-11" stroke-linecap="round" />
</svg>
