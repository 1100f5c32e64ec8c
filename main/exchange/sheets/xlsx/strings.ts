/** Text in a workbook: escapes, rich text and the shared string table (ECMA-376, part 1, 18.4 and 22.9.2.19). */
import type { Package } from '../workbook/package.ts';

/** Collects the runs of one shared or inline string. */
export class RichText {
  #text = '';
  #isPhonetic = false;

  /** Phonetic guides (`rPh`) are not part of the text. */
  open(name: string): void {
    if (name === 'rPh') this.#isPhonetic = true;
  }

  close(name: string, text: string): void {
    if (name === 'rPh') this.#isPhonetic = false;
    else if (name === 't' && !this.#isPhonetic) this.#text += decodeText(text);
  }

  take(): string {
    const text = this.#text;
    this.#text = '';
    return text;
  }
}

export async function readSharedStrings(archive: Package, part: string): Promise<readonly string[]> {
  const strings: string[] = [];
  const rich = new RichText();
  await archive.parse(part, {
    open: (name) => rich.open(name),
    close(name, text) {
      if (name === 'si') strings.push(rich.take());
      else rich.close(name, text);
    },
  });
  return strings;
}

/** A workbook writes control characters as `_x000D_`. */
export function decodeText(text: string): string {
  return text.replace(/_x([0-9A-Fa-f]{4})_/g, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)));
}
