/** The writers and pages of a window. They are kept outside `App`, because pages and tables are loaded lazily. */
import { SvelteSet } from 'svelte/reactivity';
import { isSameKey } from '../../../../main/shared/same-key.ts';
import { newWriteId } from '../../../../main/shared/write-id.ts';
import { windowStorage } from '../../../client/window-storage.ts';
import type { App } from '../../../context/app.svelte.ts';
import { CELLS_FORMAT } from './cell-drafts.ts';
import { DraftSlot } from '../drafts/draft-slot.svelte.ts';
import { cellsPrefix, type DraftStorage } from '../drafts/drafts.ts';
import type { RowPage } from './row-page.ts';
import { RowWriter } from './row-writer.svelte.ts';

interface OpenRows {
  readonly pages: Set<RowPage>;
  readonly writers: Map<string, RowWriter>;
}

const byWindow = new WeakMap<App, OpenRows>();

export function rowWriterOf(app: App, bucket: string, storage: DraftStorage = windowStorage): RowWriter {
  const { pages, writers } = openRowsOf(app);
  const prefix = cellsPrefix(app.status?.team?.teamId ?? '', bucket);
  let writer = writers.get(prefix);
  if (writer === undefined) {
    const drafts = new DraftSlot({ storage, life: app.presence, format: CELLS_FORMAT, prefix, suffix: newWriteId() });
    writer = new RowWriter(bucket, {
      moves: app.moves,
      drafts,
      pages,
      writerOf: (other) => rowWriterOf(app, other, storage),
    });
    writers.set(prefix, writer);
  }
  return writer;
}

/** A page stays after it has closed, until its edits are saved or its row is opened again. */
export function addPage(app: App, page: RowPage): void {
  const { pages } = openRowsOf(app);
  for (const other of pages) if (other.isFinished || isSameKey(other.name, page.name)) pages.delete(other);
  pages.add(page);
}

function openRowsOf(app: App): OpenRows {
  const rows = byWindow.get(app) ?? { pages: new SvelteSet(), writers: new Map() };
  byWindow.set(app, rows);
  return rows;
}
