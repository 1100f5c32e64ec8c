/** Reads the size in `![[picture|300]]`, `![[picture|300x200]]` and `![words|300](address)`. */
import type { WrittenTarget } from '../../../main/contract/index.ts';

export interface SizedWords {
  readonly words: string;
  /** In CSS pixels. */
  readonly width?: number;
  readonly height?: number;
}

/** The words of `![2026](address)` are a description, because attaching a file writes its name there. */
export function sizedWords(kind: WrittenTarget['kind'], written: string): SizedWords {
  const bar = written.lastIndexOf('|');
  const [, width, height] = /^([1-9]\d{0,3})(?:x([1-9]\d{0,3}))?$/.exec(written.slice(bar + 1).trim()) ?? [];
  if (width === undefined || (bar < 0 && kind === 'address')) return { words: written };
  const words = written.slice(0, Math.max(0, bar)).replace(/\\$/, '').trim();
  return { words, width: Number(width), ...(height !== undefined && { height: Number(height) }) };
}
