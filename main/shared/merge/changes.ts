/**
 * Text changes as a sequence of keep, cut and put operations that covers the whole text. Changes can be applied,
 * inverted, composed, and transformed against concurrent changes.
 *
 *   "one two"  ─ keep 4, cut "two", put "2" ─▶  "one 2"
 *
 * The transformation satisfies TP1: both orders of application give the same text.
 *
 *          T ──a──▶ A
 *          b        b'         apply(apply(T, a), b') = apply(apply(T, b), a')
 *          ▼        ▼
 *          B ──a'─▶ AB
 *
 * Source: Ellis and Gibbs, "Concurrency Control in Groupware Systems", 1989.
 */

export type Part =
  | { readonly do: 'keep'; readonly length: number }
  | { readonly do: 'cut'; readonly text: string }
  | { readonly do: 'put'; readonly text: string };

export type Changes = readonly Part[];

/** `text[from, to)` becomes `insert`. */
export interface Splice {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

/** @param splices Sorted and non-overlapping, with offsets into `text`. */
export function changesFromSplices(text: string, splices: readonly Splice[]): Changes {
  const parts = new Parts();
  let done = 0;
  for (const { from, to, insert } of splices) {
    parts.keep(from - done);
    parts.cut(text.slice(from, to));
    parts.put(insert);
    done = to;
  }
  parts.keep(text.length - done);
  return parts.all;
}

/** The inverse of `changesFromSplices`. Adjacent changes form one splice. */
export function splicesOf(changes: Changes): readonly Splice[] {
  const splices: Splice[] = [];
  let at = 0;
  for (const part of changes) {
    if (part.do === 'keep') {
      at += part.length;
      continue;
    }
    const { from, insert } = (splices.at(-1)?.to === at ? splices.pop() : undefined) ?? { from: at, insert: '' };
    if (part.do === 'cut') at += part.text.length;
    splices.push({ from, to: at, insert: part.do === 'put' ? insert + part.text : insert });
  }
  return splices;
}

/** Describes the difference between two texts as one replacement, from the first to the last differing character. */
export function replacement(before: string, after: string): Changes {
  return changesFromSplices(before, [trimmed(before, { from: 0, to: before.length, insert: after })]);
}

/** Removes the unchanged prefix and suffix from a splice, without splitting a surrogate pair. */
export function trimmed(text: string, { from, to, insert }: Splice): Splice {
  const most = Math.min(to - from, insert.length);
  let head = 0;
  while (head < most && text.charCodeAt(from + head) === insert.charCodeAt(head)) head += 1;
  if (isHighSurrogate(insert.charCodeAt(head - 1))) head -= 1;
  let tail = 0;
  while (tail < most - head && text.charCodeAt(to - 1 - tail) === insert.charCodeAt(insert.length - 1 - tail))
    tail += 1;
  if (isLowSurrogate(insert.charCodeAt(insert.length - tail))) tail -= 1;
  return { from: from + head, to: to - tail, insert: insert.slice(head, insert.length - tail) };
}

export function apply(text: string, changes: Changes): string {
  let after = '';
  let at = 0;
  for (const part of changes) {
    if (part.do === 'put') after += part.text;
    else if (part.do === 'keep') after += text.slice(at, (at += part.length));
    else at += part.text.length;
  }
  return after;
}

export function invert(changes: Changes): Changes {
  const parts = new Parts();
  for (const part of changes) {
    if (part.do === 'keep') parts.keep(part.length);
    else if (part.do === 'cut') parts.put(part.text);
    else parts.cut(part.text);
  }
  return parts.all;
}

export function isNoChange(changes: Changes): boolean {
  return changes.every((part) => part.do === 'keep');
}

/** The offset after the last change, in the resulting text. */
export function endOfLastChange(changes: Changes): number {
  let at = 0;
  let end = 0;
  for (const part of changes) {
    if (part.do !== 'cut') at += lengthOf(part);
    if (part.do !== 'keep') end = at;
  }
  return end;
}

/** Composes two changes: the result has the effect of `a` followed by `b`. */
export function compose(a: Changes, b: Changes): Changes {
  const one = new Reader(a);
  const other = new Reader(b);
  const parts = new Parts();
  for (;;) {
    const left = one.next;
    const right = other.next;
    if (left?.do === 'cut') parts.cut(one.text(left.text.length));
    else if (right?.do === 'put') parts.put(other.text(right.text.length));
    else if (left === undefined || right === undefined) return parts.all;
    else {
      const length = Math.min(lengthOf(left), lengthOf(right));
      const made = one.text(length);
      const gone = other.text(length);
      if (right.do === 'keep' && left.do === 'keep') parts.keep(length);
      else if (right.do === 'keep') parts.put(made);
      else if (left.do === 'keep') parts.cut(gone);
    }
  }
}

/**
 * Transforms concurrent changes: returns `a` rebased on `b`, and `b` rebased on `a`. If both insert at the same
 * position, the text of `a` comes first.
 */
export function transform(a: Changes, b: Changes): readonly [a: Changes, b: Changes] {
  const one = new Reader(a);
  const other = new Reader(b);
  const afterB = new Parts();
  const afterA = new Parts();
  for (;;) {
    const left = one.next;
    const right = other.next;
    if (left?.do === 'put') {
      afterA.keep(left.text.length);
      afterB.put(one.text(left.text.length));
    } else if (right?.do === 'put') {
      afterB.keep(right.text.length);
      afterA.put(other.text(right.text.length));
    } else if (left === undefined || right === undefined) {
      return [afterB.all, afterA.all];
    } else {
      const length = Math.min(lengthOf(left), lengthOf(right));
      const mine = one.text(length);
      const theirs = other.text(length);
      if (left.do === 'keep' && right.do === 'keep') {
        afterB.keep(length);
        afterA.keep(length);
      } else if (right.do === 'keep') afterB.cut(mine);
      else if (left.do === 'keep') afterA.cut(theirs);
    }
  }
}

function lengthOf(part: Part): number {
  return part.do === 'keep' ? part.length : part.text.length;
}

function isHighSurrogate(code: number): boolean {
  return code >= 0xd800 && code < 0xdc00;
}

function isLowSurrogate(code: number): boolean {
  return code >= 0xdc00 && code < 0xe000;
}

/** Builds a list of parts, joining adjacent parts of the same kind and dropping empty parts. */
class Parts {
  readonly all: Part[] = [];

  keep(length: number): void {
    const last = this.all.at(-1);
    if (length === 0) return;
    if (last?.do === 'keep') this.all[this.all.length - 1] = { do: 'keep', length: last.length + length };
    else this.all.push({ do: 'keep', length });
  }

  cut(text: string): void {
    this.#add('cut', text);
  }

  put(text: string): void {
    this.#add('put', text);
  }

  #add(kind: 'cut' | 'put', text: string): void {
    const last = this.all.at(-1);
    if (text === '') return;
    if (last?.do === kind) this.all[this.all.length - 1] = { do: kind, text: last.text + text };
    else this.all.push({ do: kind, text });
  }
}

/** A cursor over parts that can stop inside a part. */
class Reader {
  readonly #parts: Changes;
  #index = 0;
  /** The length already consumed from the current part. */
  #read = 0;

  constructor(parts: Changes) {
    this.#parts = parts;
  }

  /** The unread rest of the current part. */
  get next(): Part | undefined {
    const part = this.#parts[this.#index];
    if (part === undefined || this.#read === 0) return part;
    return part.do === 'keep'
      ? { do: 'keep', length: part.length - this.#read }
      : { do: part.do, text: part.text.slice(this.#read) };
  }

  /** Consumes `length` characters of the current part and returns them; `''` for a `keep` part. */
  text(length: number): string {
    const part = this.#parts[this.#index];
    if (part === undefined) return '';
    const text = part.do === 'keep' ? '' : part.text.slice(this.#read, this.#read + length);
    this.#read += length;
    if (this.#read === lengthOf(part)) {
      this.#index += 1;
      this.#read = 0;
    }
    return text;
  }
}
