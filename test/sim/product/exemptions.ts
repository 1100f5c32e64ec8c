/** Counts the cases that the laws excuse, so that an exemption cannot grow unnoticed. */

export interface ExemptionCount {
  readonly name: string;
  readonly applied: number;
  readonly total: number;
}

export class Exemptions {
  readonly #cases = new Map<string, Map<string, boolean>>();

  /** Returns `isExempt`. A subject, such as a thing, counts once however often it is checked. */
  note(name: string, subject: string, isExempt: boolean): boolean {
    const cases = this.#cases.get(name) ?? new Map<string, boolean>();
    this.#cases.set(name, cases.set(subject, isExempt || cases.get(subject) === true));
    return isExempt;
  }

  counts(): ExemptionCount[] {
    return [...this.#cases].map(([name, cases]) => ({
      name,
      applied: [...cases.values()].filter(Boolean).length,
      total: cases.size,
    }));
  }
}
