/** The cells with a comment or a link address, which an import reports because records cannot hold them. */
import { cellToText, type Cell } from '../../../shared/fields/cell.ts';
import { REPORTED_ROWS_MAX, type Sheet } from '../sheet.ts';

const LINK_FORMULA = /\bHYPERLINK\(/i;

export class Omissions {
  readonly #references = { links: new Set<string>(), comments: new Set<string>() };

  add(kind: 'links' | 'comments', reference: string): void {
    if (this.#references[kind].size < REPORTED_ROWS_MAX) this.#references[kind].add(reference);
  }

  toSheet(): Pick<Sheet, 'links' | 'comments'> {
    const { links, comments } = this.#references;
    return { ...(links.size > 0 && { links: [...links] }), ...(comments.size > 0 && { comments: [...comments] }) };
  }
}

/** Whether a formula computes its value. LibreOffice stores a tick as `TRUE()`, and links are reported as such. */
export function computesValue(formula: string | undefined): boolean {
  return formula !== undefined && !/^(?:\w+:)?=?(?:TRUE\(\)$|FALSE\(\)$|HYPERLINK\()/i.test(formula);
}

export function hidesLinkFormula(formula: string | undefined, value: Cell): boolean {
  return formula !== undefined && LINK_FORMULA.test(formula) && !formula.includes(`("${cellToText(value)}"`);
}

export function hidesAddress(address: string, value: Cell | undefined): boolean {
  return bareAddress(address) !== bareAddress(cellToText(value));
}

/** Spreadsheets add a scheme and a slash when they turn typed text into a link. */
function bareAddress(address: string): string {
  return address.trim().replace(/^(?:mailto:|https?:\/\/)|\/$/g, '');
}
