import { systemNotation } from '../../../main/shared/fields/notation.ts';
import type { Block } from '../../ui/platform/clipboard-cells.ts';
import { notify } from '../../ui/feedback/notices.ts';
import { pasteConverter, type PasteConverter } from './pasted-values.ts';

/** A `pasteConverter` that shows how it has read an ambiguous cell. */
export function warningConverter(data: Parameters<typeof pasteConverter>[0], block: Block): PasteConverter {
  return pasteConverter(data, block, systemNotation(), (message) => notify('info', message));
}
