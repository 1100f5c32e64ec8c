/**
 * Decimal arithmetic on doubles. A number with at most 15 digits is scaled to an integer, on which the operation is
 * exact, and the result is the double nearest to the decimal result. Longer numbers, such as 1/3, use floating point,
 * and are cut to 15 digits when they are compared, rounded or shown.
 */

/** The significant digits that a double always preserves. */
const DIGITS = 15;
const UNITS_MAX = 1e15;
/** The largest power of ten that a double represents exactly. */
const SCALE_MAX = 1e22;
const POWERS = Array.from({ length: 309 }, (_, exponent) => Number(`1e${exponent}`));

/** The smallest power of ten that scales the number to an integer of at most 15 digits, or `NaN`. */
function scaleOf(number: number): number {
  for (let scale = 1; scale <= SCALE_MAX; scale *= 10) {
    const units = Math.round(number * scale);
    if (Math.abs(units) >= UNITS_MAX) break;
    if (units / scale === number) return scale;
  }
  return NaN;
}

/** The power of ten that scales both numbers to integers of at most 15 digits, or `NaN`. */
function commonScale(a: number, b: number): number {
  const scale = Math.max(scaleOf(a), scaleOf(b));
  return Math.max(Math.abs(a), Math.abs(b)) * scale < UNITS_MAX ? scale : NaN;
}

/** Rounds to 15 significant digits. Integers stay as they are while they are exact. */
export function significant(number: number): number {
  return Number.isSafeInteger(number) || scaleOf(number) > 0 ? number : Number(number.toPrecision(DIGITS));
}

export function add(a: number, b: number): number {
  const scale = commonScale(a, b);
  if (scale > 0) return (Math.round(a * scale) + Math.round(b * scale)) / scale;
  const sum = a + b;
  // Operands that agree in 15 digits cancel: 1/49*49 - 1 is 0.
  return Math.abs(sum) < Math.abs(a) * 1e-14 && significant(a) === -significant(b) ? 0 : sum;
}

export function multiply(a: number, b: number): number {
  const scaleA = scaleOf(a);
  const scaleB = scaleOf(b);
  const units = Math.round(a * scaleA) * Math.round(b * scaleB);
  return Number.isSafeInteger(units) && scaleA * scaleB <= SCALE_MAX ? units / (scaleA * scaleB) : a * b;
}

export function divide(a: number, b: number): number {
  const scale = commonScale(a, b);
  return scale > 0 ? Math.round(a * scale) / Math.round(b * scale) : a / b;
}

export type Rounding = (number: number) => number;

export const halfAwayFromZero: Rounding = (number) => Math.sign(number) * Math.round(Math.abs(number));
export const awayFromZero: Rounding = (number) => Math.sign(number) * Math.ceil(Math.abs(number));

/** @param decimals Negative values round to tens, hundreds and so on. */
export function roundToDecimals(number: number, decimals: number, rounding: Rounding): number {
  const places = Math.trunc(decimals);
  const scale = POWERS[Math.abs(places)] ?? 1e308;
  if (places < 0) return roundToMultiple(number, scale, rounding);
  const units = significant(multiply(number, scale));
  return Math.abs(units) < UNITS_MAX ? rounding(units) / scale : number;
}

export function roundToMultiple(number: number, step: number, rounding: Rounding): number {
  return step === 0 ? 0 : multiply(rounding(significant(divide(number, step))), step);
}

/** The remainder has the sign of the divisor. */
export function modulo(a: number, b: number): number {
  const scale = commonScale(a, b);
  if (!(scale > 0)) return add(a, -roundToMultiple(a, b, Math.floor));
  const divisor = Math.round(b * scale);
  return (((Math.round(a * scale) % divisor) + divisor) % divisor) / scale;
}
