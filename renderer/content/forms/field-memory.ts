/**
 * Tracks the identity of fields while a record is edited. A field keeps its row when it is renamed, and keeps its
 * control while the user types, even if a text such as "2026-11-20" looks like a date.
 */
import { canShowAs, type FieldKind, type RecordField } from '../../../main/shared/fields/record.ts';

export interface ShownField extends RecordField {
  /** Stable while the form is open. */
  readonly key: string;
  /** The kind whose control shows the field. */
  readonly shown: FieldKind;
}

interface Known {
  readonly key: string;
  readonly shown: FieldKind;
}

export class FieldMemory {
  #known: ReadonlyMap<string, Known> = new Map();
  #shown: ReadonlyMap<string, ShownField> = new Map();
  #next = 0;

  /** Forgets removed fields, and reuses the objects of unchanged ones. */
  show(fields: readonly RecordField[]): readonly ShownField[] {
    const shown = fields.map((field) => this.#kept({ ...field, ...this.#recall(field) }));
    this.#shown = new Map(shown.map((field) => [field.key, field]));
    this.#known = new Map(shown.map(({ name, key, shown: kind }) => [name, { key, shown: kind }]));
    return shown;
  }

  rename(name: string, next: string): void {
    const known = this.#known.get(name);
    if (known !== undefined) this.#known = new Map([...this.#known, [next, known]]);
  }

  /** Call this before the edit that gives the field a value of this kind. */
  choose(name: string, shown: FieldKind): void {
    const key = this.#known.get(name)?.key ?? this.#key();
    this.#known = new Map([...this.#known, [name, { key, shown }]]);
  }

  #kept(field: ShownField): ShownField {
    const was = this.#shown.get(field.key);
    const isSame =
      was !== undefined &&
      was.name === field.name &&
      was.written === field.written &&
      was.kind === field.kind &&
      was.shown === field.shown;
    return isSame ? was : field;
  }

  #recall(field: RecordField): Known {
    const known = this.#known.get(field.name);
    if (known === undefined) return { key: this.#key(), shown: field.kind };
    return canShowAs(known.shown, field) ? known : { ...known, shown: field.kind };
  }

  #key(): string {
    return `field-${(this.#next += 1)}`;
  }
}
