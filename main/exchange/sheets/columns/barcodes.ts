/** Tells a column of barcodes and similar codes from one of quantities. */
import { cellToText, type Cell } from '../../../shared/fields/cell.ts';

const HEADING = /barcode|strichcode|\b(?:ean|gtin|upc|isbn)(?![a-z])/i;
/** The lengths of a GTIN. A spreadsheet drops the leading zero of a UPC. */
const CODE = /^(?:\d{8}|\d{11,})$/;
const LONG_DIGITS = 12;
/** A time between 2001 and 2033, in milliseconds. */
const TIMESTAMP = /^1\d{12}$/;
/** One number in ten has a valid check digit by chance. */
const SHORT_CODES_MIN = 3;

/** @param cells The filled cells. */
export function holdsBarcodes(heading: string, cells: readonly Cell[]): boolean {
  const isNamed = HEADING.test(heading);
  if (cells.length === 0 || !cells.every((cell) => (isNamed ? /^\d+$/ : CODE).test(cellToText(cell).trim())))
    return false;
  const codes = [...new Set(cells.map((cell) => cellToText(cell).trim()))];
  const hasLong = codes.some(({ length }) => length >= LONG_DIGITS);
  if (isNamed || (hasLong && !codes.every((code) => TIMESTAMP.test(code)))) return true;
  return (hasLong || codes.length >= SHORT_CODES_MIN) && codes.every(hasCheckDigit);
}

/** GS1 General Specifications, 7.9.1. */
function hasCheckDigit(code: string): boolean {
  const weighted = Array.from(code, (digit, at) => Number(digit) * ((code.length - at) % 2 === 0 ? 3 : 1));
  return weighted.reduce((sum, term) => sum + term, 0) % 10 === 0;
}
