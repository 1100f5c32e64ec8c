/** Keeps the ticks of lists whose bullet is a box. mammoth drops bullets, so a mark in the text carries each one. */
import type { Package } from '../../../sheets/workbook/package.ts';

/** Unicode reserves these noncharacters for a program's internal use. */
const OPEN = '\uFDD0';
const TICKED = '\uFDD1';
const MARKS = /[\uFDD0\uFDD1]/g;
const NUMBERING_PART = 'word/numbering.xml';
const PROPERTY_TAGS = /<(\/?)w:(pPr|numId|ilvl|pStyle)\b([^<>]*)>/g;

/** The mark of each list level with a box, by `LIST LEVEL` and by the id of its paragraph style. */
export type Boxes = ReadonlyMap<string, string>;

interface Level {
  readonly level: string;
  bullet?: string;
  font?: string;
  style?: string;
}

export async function readCheckboxLevels(archive: Package): Promise<Boxes> {
  const boxes = new Map<string, string>();
  if (!archive.has(NUMBERING_PART)) return boxes;
  const definitions = new Map<string, Map<string, string>>();
  let owner = '';
  let current: Level = { level: '' };
  await archive.parse(NUMBERING_PART, {
    open(name, attributes) {
      const value = attributes['w:val'] ?? '';
      if (name === 'abstractNum' || name === 'num') owner = attributes[`w:${name}Id`] ?? '';
      else if (name === 'lvl') current = { level: attributes['w:ilvl']?.slice(0, 1) ?? '0' };
      else if (name === 'lvlText') current.bullet = value;
      else if (name === 'rFonts') current.font = attributes['w:ascii'] ?? '';
      else if (name === 'pStyle') current.style = value;
      else if (name === 'abstractNumId')
        for (const [level, mark] of definitions.get(value) ?? []) boxes.set(`${owner} ${level}`, mark);
    },
    close(name, _, parent) {
      if (name !== 'lvl') return;
      const mark = markOf(current);
      if (current.style !== undefined) boxes.set(current.style, mark);
      if (parent === 'lvlOverride') boxes.set(`${owner} ${current.level}`, mark);
      else definitions.getOrInsert(owner, new Map()).set(current.level, mark);
    },
  });
  return new Map([...boxes].filter(([, mark]) => mark !== ''));
}

/** Word stores a sign of Wingdings as U+F000 plus its code. */
function markOf({ bullet = '', font }: Level): string {
  if (/^[☐□❏❑]/.test(bullet) || (font === 'Wingdings' && /^[\uF06F\uF071\uF0A8]/.test(bullet))) return OPEN;
  return /^[☑☒✅]/.test(bullet) || (font === 'Wingdings' && /^[\uF0FD\uF0FE]/.test(bullet)) ? TICKED : '';
}

/** Begins each paragraph of such a list with its mark. Nested properties are those before a tracked change. */
export function withMarks(xml: string, boxes: Boxes): string {
  if (boxes.size === 0) return xml;
  const properties = new Map<string, string>();
  let depth = 0;
  return xml.replaceAll(PROPERTY_TAGS, (tag, closing: string, name: string, attributes: string) => {
    if (name !== 'pPr') {
      if (depth === 1 && closing === '') properties.set(name, /w:val=["']([^"']*)/.exec(attributes)?.[1] ?? '');
      return tag;
    }
    if (!attributes.endsWith('/')) depth += closing === '' ? 1 : -1;
    if (depth > 0) return tag;
    const { numId, ilvl = '0', pStyle = '' } = Object.fromEntries(properties);
    properties.clear();
    const mark = boxes.get(numId === undefined ? pStyle : `${numId} ${ilvl}`);
    return mark === undefined ? tag : `${tag}<w:r><w:t>${mark}</w:t></w:r>`;
  });
}

/** Turns the marks in mammoth's HTML into ticks. Outside a list item, as in a heading, a mark becomes a sign. */
export function convertTickMarks(html: string): string {
  return html
    .replaceAll(/<li>([\uFDD0\uFDD1])/g, (_, mark) => `<li aria-checked="${String(mark === TICKED)}">`)
    .replaceAll(MARKS, (mark) => (mark === TICKED ? '☑ ' : '☐ '));
}

export function stripTickMarks(html: string): string {
  return html.replaceAll(MARKS, '').replaceAll('<li></li>', '');
}
