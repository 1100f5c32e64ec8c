/** Names the devices that have written a backup's versions, because another team knows only their ids. */
import { asLastChanged, type ExportOutcome } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { BackupAuthor } from '../../contract/index.ts';
import { appendLineField } from './backup-line.ts';

type Names = Pick<Engine, 'nameOf' | 'personOf'>;

export class LineAuthors {
  readonly #names: Names;
  readonly #seen = new Set<string>();
  readonly #members: string[];

  /** @param members Named on the first line in any case. A count's movements and a log of moves name members too. */
  constructor(names: Names, members: readonly string[] = []) {
    this.#names = names;
    this.#members = [...members];
  }

  /** Adds the authors of these keys to their line, unless an earlier line has them. */
  addTo(line: string, keys: readonly Pick<ExportOutcome, 'siblings'>[]): string {
    const writers = keys.flatMap(({ siblings }) =>
      siblings.flatMap((one) => [one.writtenBy, asLastChanged(one).writtenBy]),
    );
    const authors: BackupAuthor[] = [];
    for (const memberId of [...this.#members.splice(0), ...writers]) {
      if (this.#seen.has(memberId)) continue;
      this.#seen.add(memberId);
      const name = this.#names.nameOf(memberId);
      if (name !== '') authors.push({ memberId, name, person: this.#names.personOf(memberId) ?? null });
    }
    return authors.length === 0 ? line : appendLineField(line, `"authors":${JSON.stringify(authors)}`);
  }
}
