/** The actions on a list's chosen entries, or else on the entry at its cursor. */
import { isFolder, type ListEntry } from '../../client/key-tree.ts';
import type { App } from '../../context/app.svelte.ts';
import type { Movable } from '../../context/movable.ts';
import type { Deletion } from '../history/deletion/deletion.svelte.ts';
import { duplicateNotes } from '../menus/duplicate.ts';
import type { ListSelection } from './list-selection.svelte.ts';

interface ListPorts {
  readonly app: Pick<App, 'client' | 'moves' | 'undo'>;
  readonly bucket: string;
  readonly selection: ListSelection;
  readonly deletion: Deletion;
}

export function movableOf(bucket: string, entry: ListEntry): Movable {
  return { bucket, key: isFolder(entry) ? entry.path : entry.key, isFolder: isFolder(entry) };
}

export class ListCommands {
  readonly #ports: ListPorts;

  readonly items = $derived.by(() => {
    const { bucket, selection } = this.#ports;
    return selection.targets.map((entry) => movableOf(bucket, entry));
  });
  /** The items without the folders. */
  readonly notes = $derived(this.items.flatMap(({ bucket, key, isFolder }) => (isFolder ? [] : [{ bucket, key }])));
  readonly areOnlyNotes = $derived(this.items.length > 0 && this.notes.length === this.items.length);

  constructor(ports: ListPorts) {
    this.#ports = ports;
  }

  move(): void {
    this.#ports.app.moves.askFor('move', this.items);
  }

  delete(): void {
    const { app, deletion } = this.#ports;
    const [note] = this.notes;
    if (note !== undefined && this.items.length === 1) deletion.ask(note);
    else app.moves.askFor('deletion', this.items);
  }

  async duplicate(): Promise<void> {
    const { app, selection } = this.#ports;
    const { notes } = this;
    selection.clear();
    await duplicateNotes(app, notes);
  }
}
