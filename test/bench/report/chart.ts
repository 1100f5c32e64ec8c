/** Draws the latencies of `npm run bench -- faults` as SVG. It has its own background, so it suits both themes. */
import { type Chart, figure } from '../results.ts';

const SIZE = { width: 720, height: 320 };
const PLOT = { left: 88, right: 696, top: 44, bottom: 284 };
/** The axis is logarithmic, from 1 ms to 10 s. */
const DECADES = 4;
const TICK_S = 3;
/** The dashes tell the lines apart without colour. */
export const STROKES = [
  'stroke="#1a7f37" stroke-width="3"',
  'stroke="#bc4c00" stroke-width="1.5"',
  'stroke="#0969da" stroke-width="1.5" stroke-dasharray="2 3"',
  'stroke="#8250df" stroke-width="1.5" stroke-dasharray="7 3"',
];

export function drawChart({ seconds, frozen: [fromS, untilS], lines }: Chart): string {
  const { left, right, top, bottom } = PLOT;
  const x = (atS: number): number => Math.round(left + ((right - left) * atS) / seconds);
  const y = (ms: number): number => Math.round(bottom - ((bottom - top) * Math.log10(Math.max(1, ms))) / DECADES);
  const levelsMs = Array.from({ length: DECADES + 1 }, (_, power) => 10 ** power);
  const ticksS = Array.from({ length: Math.floor(seconds / TICK_S) + 1 }, (_, at) => at * TICK_S);
  return [
    ...openSvg(SIZE, 'Latency while one of three members is frozen'),
    `<path d="M${x(fromS)} ${top}H${x(untilS)}V${bottom}H${x(fromS)}z" fill="#eff2f5"/>`,
    label(x(untilS) - 8, top + 18, 'end', 'one member is frozen'),
    ...levelsMs.flatMap((ms) => [
      `<path d="M${left} ${y(ms)}H${right}" stroke="#d1d9e0"/>`,
      label(left - 8, y(ms) + 4, 'end', `${figure(ms)} ms`),
    ]),
    ...ticksS.map((atS) => label(x(atS), bottom + 20, 'middle', `${atS} s`)),
    ...lines.flatMap(({ title, pointsMs }, index) => {
      const points = pointsMs.map((ms, at) => `${x(((at + 0.5) * seconds) / pointsMs.length)} ${y(ms)}`);
      const legendX = x((seconds * index) / STROKES.length);
      return [
        `<path d="M${legendX} 20h28M${points.join('L')}" fill="none" stroke-linejoin="round" ${STROKES[index]}/>`,
        label(legendX + 36, 24, 'start', title),
      ];
    }),
    '</svg>\n',
  ].join('\n');
}

export function openSvg({ width, height }: typeof SIZE, title: string): string[] {
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="system-ui, sans-serif" font-size="13" fill="#1f2328">`,
    `<title>${title}</title>`,
    '<rect width="100%" height="100%" rx="6" fill="#fff"/>',
  ];
}

export function label(x: number, y: number, anchor: string, text: string): string {
  return `<text x="${x}" y="${y}" text-anchor="${anchor}">${text}</text>`;
}
