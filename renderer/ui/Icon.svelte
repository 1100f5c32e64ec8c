<script lang="ts" module>
  /** An icon in Lucide's format. Each node looks like `['path', { d: '…' }]`. */
  interface Drawing {
    readonly node: readonly (readonly [tag: string, attributes: Readonly<Record<string, string>>])[];
  }

  const SVG = 'http://www.w3.org/2000/svg';
  const cache = new WeakMap<Drawing, DocumentFragment>();

  /** Builds an icon's SVG elements once. Each instance clones them. */
  function elementsOf(icon: Drawing): DocumentFragment {
    const known = cache.get(icon);
    if (known !== undefined) return known;
    const made = document.createDocumentFragment();
    for (const [tag, attributes] of icon.node) {
      const line = document.createElementNS(SVG, tag);
      for (const [name, value] of Object.entries(attributes)) line.setAttribute(name, value);
      made.append(line);
    }
    cache.set(icon, made);
    return made;
  }
</script>

<script lang="ts">
  /**
   * Replaces Lucide's icon component (see `vite.config.ts`), which recomputes constant attributes for every instance.
   * That is slow in lists, with three icons per row. Icons are always decorative.
   */
  import { untrack } from 'svelte';

  interface Props {
    icon: Drawing;
    size?: number;
  }
  let { icon, size = 24 }: Props = $props();

  /** An instance's icon never changes, so it is not tracked. */
  function draw(svg: SVGElement): void {
    svg.append(elementsOf(untrack(() => icon)).cloneNode(true));
  }
</script>

<svg
  viewBox="0 0 24 24"
  width={size}
  height={size}
  fill="none"
  stroke="currentColor"
  stroke-width="2"
  stroke-linecap="round"
  stroke-linejoin="round"
  aria-hidden="true"
  {@attach draw}
></svg>
