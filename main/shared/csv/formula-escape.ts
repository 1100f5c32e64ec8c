/**
 * Escapes text that a spreadsheet would evaluate as a formula, by prefixing an apostrophe. Spreadsheets keep that
 * apostrophe as part of the text when they save, so import removes it from files of any format.
 */

/** Spreadsheets treat a cell with this prefix as a formula, or drop its first character. */
const FORMULA = /^'*[=+\-@\t\r]/;

/** Escapes a CSV cell. */
export function escapeFormula(text: string): string {
  return FORMULA.test(text) ? `'${text}` : text;
}

/** A workbook never evaluates text, so this escapes only text from which an import would remove an apostrophe. */
export function escapeInWorkbook(text: string): string {
  return text.startsWith("'") ? escapeFormula(text) : text;
}

export function unescapeFormula(text: string): string {
  return text.startsWith("'") && FORMULA.test(text) ? text.slice(1) : text;
}
