<script lang="ts">
  /** Both states share their elements, so a reused row only changes a class. */
  let { isTicked }: { isTicked: boolean } = $props();
</script>

<svg class={{ ticked: isTicked }} viewBox="0 0 24 24" aria-hidden="true">
  <rect x="3" y="3" width="18" height="18" rx="3" />
  <path d="m8 12 3 3 5-6" />
</svg>

<style>
  svg {
    display: inline;
    width: 1.15em;
    height: 1.15em;
    fill: none;
    stroke: var(--text-faint);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
    vertical-align: -0.2em;
  }
  .ticked {
    stroke: var(--accent);
  }
  svg:not(.ticked) path {
    stroke: none;
  }
</style>
