/** Draws the curves of `npm run bench -- growth` as SVG, in the style of `chart.ts`. */
import { type Curves, figure, type Plot } from '../results.ts';
import { label, openSvg, STROKES } from './chart.ts';

const COLUMNS = 3;
const LEGEND = { height: 36, entryWidth: 120 };
const CELL = { width: 260, height: 200 };
/** The axes within a cell. Keys are logarithmic, and values are linear from zero. */
const AXES = { left: 56, right: 228, top: 40, bottom: 168 };
const COMPACT = new Intl.NumberFormat('en', { notation: 'compact' });

export function drawCurves(plots: Curves): string {
  const height = LEGEND.height + Math.ceil(plots.length / COLUMNS) * CELL.height;
  const sizes = new Set(plots.flatMap(({ lines }) => lines.flatMap(({ points }) => points.map(({ keys }) => keys))));
  const legend = (plots[0]?.lines ?? []).flatMap(({ title }, index) => {
    const x = 16 + index * LEGEND.entryWidth;
    return [`<path d="M${x} 20h28" ${STROKES[index]}/>`, label(x + 36, 24, 'start', title)];
  });
  return [
    ...openSvg({ width: COLUMNS * CELL.width, height }, 'Costs by the number of keys on one member'),
    ...legend,
    label(COLUMNS * CELL.width - 16, 24, 'end', 'by the number of keys, on a logarithmic axis'),
    ...plots.flatMap((plot, index) => [
      `<g transform="translate(${(index % COLUMNS) * CELL.width} ${LEGEND.height + Math.floor(index / COLUMNS) * CELL.height})">`,
      ...drawPlot(plot, [...sizes]),
      '</g>',
    ]),
    '</svg>\n',
  ].join('\n');
}

function drawPlot({ title, lines }: Plot, sizes: readonly number[]): string[] {
  const { left, right, top, bottom } = AXES;
  const least = Math.min(...sizes);
  const span = Math.log(Math.max(...sizes) / least) || 1;
  const levels = levelsUpTo(Math.max(1, ...lines.flatMap(({ points }) => points.map(({ value }) => value))));
  const x = (keys: number): number => Math.round(left + ((right - left) * Math.log(keys / least)) / span);
  const y = (value: number): number => Math.round(bottom - ((bottom - top) * value) / Math.max(...levels));
  return [
    label(16, top - 18, 'start', title),
    ...levels.flatMap((level) => [
      `<path d="M${left} ${y(level)}H${right}" stroke="#d1d9e0"/>`,
      label(left - 8, y(level) + 4, 'end', figure(level)),
    ]),
    ...sizes.map((keys) => label(x(keys), bottom + 20, 'middle', COMPACT.format(keys))),
    ...lines.flatMap(({ points }, index) => [
      `<polyline points="${points.map(({ keys, value }) => `${x(keys)},${y(value)}`).join(' ')}" fill="none" ${STROKES[index]}/>`,
      ...points.map(
        ({ keys, value }) => `<circle cx="${x(keys)}" cy="${y(value)}" r="3" fill="#fff" ${STROKES[index]}/>`,
      ),
    ]),
  ];
}

/** Round values from zero to at least `highest`, in at most five steps. */
function levelsUpTo(highest: number): number[] {
  const unit = 10 ** Math.max(0, Math.floor(Math.log10(highest / 5)));
  const step = unit * ([1, 2, 5].find((factor) => 5 * factor * unit >= highest) ?? 10);
  return Array.from({ length: Math.ceil(highest / step) + 1 }, (_, at) => at * step);
}
