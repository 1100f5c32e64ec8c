/** The grid is loaded when the first CSV file opens. */
import { chunk } from '../../ui/lazy-import.ts';

export const sheetPreview = chunk(() => import('./SheetPreview.svelte'));
export const csvSwitch = chunk(() => import('./CsvSwitch.svelte'));
