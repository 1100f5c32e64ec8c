/** For printed and embedded tables: a line for each version of a row in conflict. */
import { toTableRow, type TableRow } from '../../../../main/shared/table/rows.ts';
import { versionTexts } from '../../../../main/shared/table/versions.ts';
import { t } from '../../../content/paper/messages.ts';
import type { Column } from '../columns.ts';

interface Conflict {
  /** The different values of the row. */
  readonly versions: readonly TableRow[];
  readonly isDeleted: boolean;
}

export class RowVersions {
  /** The rows that pass the filter in any version, each with all its versions. */
  readonly lines: readonly TableRow[];
  readonly #conflicts = new Map<TableRow, Conflict>();
  readonly #excluded = new Set<TableRow>();

  /** @param passes Whether the filter keeps a row, or a version of one. */
  constructor(rows: readonly TableRow[], passes: (row: TableRow) => boolean) {
    this.lines = rows.flatMap((row) => {
      if (!row.inConflict) return passes(row) ? row : [];
      const texts = [...new Set(versionTexts(row))];
      const versions = texts.flatMap((text) =>
        text === null ? [] : (toTableRow({ key: row.key, text, context: '', siblings: 2 }) ?? []),
      );
      for (const version of versions) {
        this.#conflicts.set(version, { versions, isDeleted: texts.includes(null) });
        if (!passes(version)) this.#excluded.add(version);
      }
      return versions.every((version) => this.#excluded.has(version)) ? [] : versions;
    });
  }

  /** Returns `undefined` if the line's row has no conflict. */
  markOf(line: TableRow): string | undefined {
    const conflict = this.#conflicts.get(line);
    if (conflict === undefined) return undefined;
    const { versions, isDeleted } = conflict;
    if (versions.length === 1) return t(isDeleted ? 'rowDeleted' : 'conflict');
    const place = { number: versions.indexOf(line) + 1, count: versions.length };
    return t(isDeleted ? 'rowVersionOrDeleted' : 'rowVersion', place);
  }

  /** Whether another version of the line's row has another value in this column. */
  differs(line: TableRow, { name, textOf }: Column): boolean {
    const written = ({ fields }: TableRow): string | undefined => fields.get(name)?.written;
    const { versions = [] } = this.#conflicts.get(line) ?? {};
    return versions.some((other) => textOf(other) !== textOf(line) || written(other) !== written(line));
  }

  /**
   * For each row, what it may contribute to a summary of these lines. `undefined` stands for nothing, because a version
   * is a deletion, fails the filter or is in another group.
   */
  outcomes(lines: readonly TableRow[]): readonly (readonly (TableRow | undefined)[])[] {
    const counted = new Set(lines.filter((line) => !this.#excluded.has(line)));
    const rows = new Map([...counted].map((line) => [line.key, line]));
    return [...rows.values()].map((line) => {
      const { versions = [line], isDeleted = false } = this.#conflicts.get(line) ?? {};
      const outcomes = versions.map((version) => (counted.has(version) ? version : undefined));
      return isDeleted ? [...outcomes, undefined] : outcomes;
    });
  }
}
