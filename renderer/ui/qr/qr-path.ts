/** Renders a QR code as a single SVG path. */
import { encodeQR } from 'qr';

export interface QrPath {
  /** Modules per side, including the quiet zone. */
  readonly size: number;
  /** The path of the dark modules. Each module is one unit wide. */
  readonly d: string;
}

/** The required margin in modules (ISO/IEC 18004, 6.3.8). */
const QUIET_ZONE = 4;

/**
 * @param ecc A code on a screen cannot be damaged, and the lowest error correction gives the largest modules.
 * @throws when the text is longer than a QR code can hold (2,953 bytes).
 */
export function qrPath(text: string, ecc: 'low' | 'quartile' = 'low'): QrPath {
  const rows = encodeQR(text, 'raw', { ecc, border: QUIET_ZONE });
  return {
    size: rows.length,
    d: rows.flatMap((row, y) => runsOf(row).map(([x, length]) => `M${x} ${y}h${length}v1h-${length}z`)).join(''),
  };
}

/** The start and length of each run of dark modules in a row. */
function runsOf(row: readonly boolean[]): readonly (readonly [x: number, length: number])[] {
  const runs: [number, number][] = [];
  for (const [x, isDark] of row.entries()) {
    const last = runs.at(-1);
    if (!isDark) continue;
    if (last !== undefined && last[0] + last[1] === x) last[1] += 1;
    else runs.push([x, 1]);
  }
  return runs;
}
