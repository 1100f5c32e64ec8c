/** Tells a column of barcodes and similar codes from one of quantities. */
import { cellToText, type Cell } from '../../../shared/fields/cell.ts';

const HEADING = /barcode|strichcode|\b(?:ean|gtin|upc|isbn)(?![a-z])/i;
/** The lengths of a GTIN. A spreadsheet drops the leading zero of a UPC. */
const GTIN = /^(?:\d{8}|\d{11,14})$/;
const SHORT_DIGITS = 8;
const LONG_DIGITS = 12;
/** One number in ten has a valid check digit by chance. */
const SHORT_CODES_MIN = 3;

/** @param cells The filled cells. */
export function holdsBarcodes(heading: string, cells: readonly Cell[]): boolean {
  const codes = [...new Set(cells.map((cell) => cellToText(cell).trim()))];
  if (!codes.every((code) => /^\d+$/.test(code))) return false;
  if (HEADING.test(heading)) return codes.some(({ length }) => length >= SHORT_DIGITS);
  const valid = codes.filter((code) => GTIN.test(code) && hasCheckDigit(code));
  const isEvident = valid.length >= SHORT_CODES_MIN || valid.some(({ length }) => length >= LONG_DIGITS);
  return isEvident && valid.length * 2 > codes.length;
}

/** GS1 General Specifications, 7.9.1. */
function hasCheckDigit(code: string): boolean {
  const weighted = Array.from(code, (digit, at) => Number(digit) * ((code.length - at) % 2 === 0 ? 3 : 1));
  return weighted.reduce((sum, term) => sum + term, 0) % 10 === 0;
}
