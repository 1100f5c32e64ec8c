/**
 * One edit of a record's field: a new value, or an addition to a count.
 *
 *   queued ─▶ saved, skipped (someone else has changed the field), refused, or dropped (no longer wanted)
 *     ▲ ▼
 *   failed ─▶ dropped
 */
import type { Api, FieldPatch, Params } from '../../../../main/contract/index.ts';
import { isUnreachable } from '../../../content/files/retry-until-reachable.ts';
import { rowFieldJson, withRowFields, type FieldChange } from './field-change.ts';

/** JSON, or `undefined` for an absent field. */
export type FieldValue = string | undefined;

export interface EditPorts extends Pick<Api, 'patch' | 'followRecord'> {
  /** A page's edits do not wait for a table's job, and the page retries them until the member is reachable. */
  readonly isPage?: true;
}

export function pagePorts(client: Pick<Api, 'patch' | 'followRecord'>): EditPorts {
  return {
    isPage: true,
    patch: (params) => client.patch({ ...params, fallback: true, inConflict: true }),
    followRecord: (params) => client.followRecord(params),
  };
}

export class FieldEdit {
  change: FieldChange;
  key: string;
  /** The folder in which `target` was found. */
  foundIn: string | undefined;
  readonly column: string;
  readonly ports: EditPorts;
  /** Checked just before the write, because the edit that an undo reverts may never be saved. */
  isWanted = (): boolean => true;
  /** The edit that this one reverts. */
  reverts: FieldEdit | undefined;
  /** The edit of the same field that was unsaved when this one was made. */
  previous: FieldEdit | undefined;
  /** Further values of this window that the edit may overwrite. */
  ownValues: readonly FieldValue[] = [];
  /** Where the user has since given the field another value. */
  replacedIn: 'table' | 'page' | undefined;
  /** The record that the edit was saved in, and the field's value there. */
  saved: { readonly record: Params<'followRecord'>; readonly value: FieldValue } | undefined;
  state = $state<'queued' | 'failed' | 'saved' | 'skipped' | 'refused' | 'dropped'>('queued');
  error: unknown;
  /** Resolves when the latest attempt has ended. */
  attempt: Promise<unknown> = Promise.resolve();

  constructor(change: FieldChange, ports: EditPorts) {
    this.change = change;
    this.key = change.seen.key;
    this.column = change.column;
    this.ports = ports;
  }

  get isUnsaved(): boolean {
    return this.state === 'queued' || this.state === 'failed';
  }

  get isRetrying(): boolean {
    return this.state === 'failed' && this.ports.isPage === true && isUnreachable(this.error);
  }

  /** False while `key` may belong to another record than `target`. */
  get isLocated(): boolean {
    return this.target === undefined || this.foundIn !== undefined;
  }

  /** Whether the edit is skipped if someone else has changed the field. */
  get isConditional(): boolean {
    return this.change.isTyped !== true && this.change.addition === undefined;
  }

  get before(): FieldValue {
    return rowFieldJson(this.change.seen, this.column);
  }

  /** The new value; for an addition, the expected sum. An undo never restores an unsaved value. */
  get written(): FieldValue {
    return this.isConditional && this.reverts ? this.reverts.possibleValues.at(-1) : this.change.written;
  }

  /** The field's possible values before this edit, ending with its saved value. A failed write may have arrived. */
  get possibleValues(): readonly FieldValue[] {
    const values = [this.before];
    for (let edit = this.previous; edit !== undefined; edit = edit.previous) {
      if (edit.saved?.record.key === this.key) return [...values, edit.saved.value];
      values.push(edit.before);
    }
    return values;
  }

  /** The record in which an addition is reverted. Its key may belong to another record by now. */
  get target(): Params<'followRecord'> | undefined {
    const { addition } = this.change;
    return addition && (this.reverts?.saved?.record ?? this.reverts?.target ?? addition.target);
  }

  toPatch(): FieldPatch {
    const values = new Set([...this.possibleValues, ...this.ownValues, ...(this.isConditional ? [this.written] : [])]);
    return { field: this.column, to: this.written ?? null, ifOneOf: [...values].map((value) => value ?? null) };
  }

  /** The change as another window can apply it. */
  toDraft(): FieldChange {
    const { change, column, written, target } = this;
    if (change.addition && target) return { ...change, addition: { ...change.addition, target } };
    if (!this.isConditional) return change;
    return { seen: withRowFields(change.seen, new Map([[column, this.possibleValues.at(-1)]])), column, written };
  }
}
