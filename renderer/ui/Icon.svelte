<script lang="ts" module>
  /** An element of a drawing in Lucide's form: `['path', { d: '…' }]`. */
  interface Drawing {
    readonly node: readonly (readonly [tag: string, attributes: Readonly<Record<string, string>>])[];
  }

  const SVG = 'http://www.w3.org/2000/svg';
  const lines = new WeakMap<Drawing, DocumentFragment>();

  /** Made once for each place in the code, then copied. */
  function linesOf(icon: Drawing): DocumentFragment {
    const known = lines.get(icon);
    if (known !== undefined) return known;
    const made = document.createDocumentFragment();
    for (const [tag, attributes] of icon.node) {
      const line = document.createElementNS(SVG, tag);
      for (const [name, value] of Object.entries(attributes)) line.setAttribute(name, value);
      made.append(line);
    }
    lines.set(icon, made);
    return made;
  }
</script>

<script lang="ts">
  /**
   * What draws Lucide's icons here (vite.config.ts): a row of a list has three, and Lucide's own
   * component computes attributes that nobody changes, for each anew. Always decoration beside words.
   */
  import { untrack } from 'svelte';

  interface Props {
    icon: Drawing;
    size?: number;
  }
  let { icon, size = 24 }: Props = $props();

  /** Outside edge: the lines of a drawing never change. */
  function draw(svg: SVGElement): void {
    svg.append(linesOf(untrack(() => icon)).cloneNode(true));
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
