/** The label stock that can be printed. All lengths are in millimetres. */

export interface LabelFormat {
  /** Selects the name of a common product in the message `product`. */
  readonly id: string;
  /** The name of an `@page` rule in `LabelPage.svelte`. */
  readonly paper: 'a4' | 'letter' | '62x29' | '57x32' | '89x36';
  readonly page: Size;
  readonly label: Size;
  readonly columns: number;
  readonly rows: number;
  /** The space between two columns. The labels are centred on the page. */
  readonly gap: number;
}

type Size = readonly [width: number, height: number];

const A4 = { paper: 'a4', page: [210, 297] } as const;
const LETTER = { paper: 'letter', page: [215.9, 279.4] } as const;
const SINGLE = { columns: 1, rows: 1, gap: 0 } as const;

const AVERY_L7160: LabelFormat = { id: 'a4-21', ...A4, label: [63.5, 38.1], columns: 3, rows: 7, gap: 2.54 };
const AVERY_5160: LabelFormat = { id: 'letter-30', ...LETTER, label: [66.675, 25.4], columns: 3, rows: 10, gap: 3.175 };

export const FORMATS: readonly LabelFormat[] = [
  AVERY_L7160,
  { id: 'a4-24', ...A4, label: [70, 36], columns: 3, rows: 8, gap: 0 },
  { id: 'a4-65', ...A4, label: [38.1, 21.2], columns: 5, rows: 13, gap: 2.54 },
  AVERY_5160,
  { id: 'single-62', paper: '62x29', page: [62, 29], label: [62, 29], ...SINGLE },
  { id: 'single-57', paper: '57x32', page: [57, 32], label: [57, 32], ...SINGLE },
  { id: 'single-89', paper: '89x36', page: [89, 36], label: [89, 36], ...SINGLE },
];

/** An unknown id selects the paper size that is usual in the locale. */
export function formatOf(id: string | null, locale: string): LabelFormat {
  return FORMATS.find((format) => format.id === id) ?? (/-(US|CA)$/.test(locale) ? AVERY_5160 : AVERY_L7160);
}

export function labelsPerPage({ columns, rows }: LabelFormat): number {
  return columns * rows;
}

export interface Placed<T> {
  readonly label: T;
  readonly left: number;
  readonly top: number;
}

/**
 * Fills the pages row by row.
 * @param skipped The number of labels that the first sheet no longer has.
 */
export function layOut<T>(
  labels: readonly T[],
  format: LabelFormat,
  skipped: number,
): readonly (readonly Placed<T>[])[] {
  const {
    page,
    label: [width, height],
    columns,
    rows,
    gap,
  } = format;
  const left = (page[0] - columns * width - (columns - 1) * gap) / 2;
  const top = (page[1] - rows * height) / 2;
  const pages: Placed<T>[][] = [];
  for (const [index, label] of labels.entries()) {
    const place = (index + skipped) % labelsPerPage(format);
    if (place === 0 || index === 0) pages.push([]);
    pages
      .at(-1)
      ?.push({
        label,
        left: left + (place % columns) * (width + gap),
        top: top + Math.floor(place / columns) * height,
      });
  }
  return pages;
}
