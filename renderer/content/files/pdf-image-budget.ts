/* eslint-disable ringleaf/no-bare-text -- PDF dictionary keys */
/** Limits the pixels that pdf.js decodes. `vite.config.ts` makes its worker call `admitsImage` before each image. */

/** An A3 page scanned at 600 dpi has 70 megapixels. */
export const IMAGE_MEGAPIXELS_MAX = 80;
export const PAGE_MEGAPIXELS_MAX = 240;

/** A PDF dictionary as pdf.js represents it. */
interface Dict {
  get(key: string, alias?: string): unknown;
}

const megapixelsByEvaluator = new WeakMap<object, number>();

/** @param evaluator pdf.js creates one for each rendering of a page. */
export function admitsImage(evaluator: object, image: Dict): boolean {
  // An image is scaled up to the size of its mask.
  const layers = [
    image,
    ...['SMask', 'Mask'].flatMap((key) => (image.get(key) as { readonly dict?: Dict } | null | undefined)?.dict ?? []),
  ];
  const longest = (alias: string, key: string): number =>
    Math.max(...layers.map((layer) => Math.abs(Number(layer.get(alias, key))) || 0));
  const megapixels = (longest('W', 'Width') * longest('H', 'Height')) / 1e6;
  const total = (megapixelsByEvaluator.get(evaluator) ?? 0) + megapixels;
  const isAdmitted = megapixels <= IMAGE_MEGAPIXELS_MAX && total <= PAGE_MEGAPIXELS_MAX;
  if (isAdmitted) megapixelsByEvaluator.set(evaluator, total);
  return isAdmitted;
}
