/**
 * Changes of a text as data: what is kept, cut out and put in, from its first character to its
 * last. They can be applied, inverted, joined, and laid over changes that somebody else made to the
 * same text.
 *
 *   "one two"  ─ keep 4, cut "two", put "2" ─▶  "one 2"
 *
 * `cross` has the first transformation property: both orders give the same text.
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

/** @param splices In order, none over another; all offsets are of `text` as it is. */
export function changesOf(text: string, splices: readonly Splice[]): Changes {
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

/** The one place in which two texts differ, from their first to their last difference. */
export function replacement(before: string, after: string): Changes {
  return changesOf(before, [trimmed(before, { from: 0, to: before.length, insert: after })]);
}

/** The splice without what stays the same at its ends. No pair of surrogates is taken apart. */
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
  let [after, at] = ['', 0];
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

export function isNothing(changes: Changes): boolean {
  return changes.every((part) => part.do === 'keep');
}

/** Behind the last change, in the text that it makes. */
export function endOf(changes: Changes): number {
  let [at, end] = [0, 0];
  for (const part of changes) {
    if (part.do !== 'cut') at += lengthOf(part);
    if (part.do !== 'keep') end = at;
  }
  return end;
}

/** First `a`, then `b`, as one. */
export function join(a: Changes, b: Changes): Changes {
  const [one, other, parts] = [new Reader(a), new Reader(b), new Parts()];
  for (;;) {
    const [left, right] = [one.next, other.next];
    if (left?.do === 'cut') parts.cut(one.text(left.text.length));
    else if (right?.do === 'put') parts.put(other.text(right.text.length));
    else if (left === undefined || right === undefined) return parts.all;
    else {
      const length = Math.min(lengthOf(left), lengthOf(right));
      const [made, gone] = [one.text(length), other.text(length)];
      if (right.do === 'keep' && left.do === 'keep') parts.keep(length);
      else if (right.do === 'keep') parts.put(made);
      else if (left.do === 'keep') parts.cut(gone);
    }
  }
}

/** `a` as it is after `b`, and `b` as it is after `a`. Where both put something in, that of `a` stands first. */
export function cross(a: Changes, b: Changes): readonly [a: Changes, b: Changes] {
  const [one, other, afterB, afterA] = [new Reader(a), new Reader(b), new Parts(), new Parts()];
  for (;;) {
    const [left, right] = [one.next, other.next];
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
      const [mine, theirs] = [one.text(length), other.text(length)];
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

/** Parts as they are made: neighbours of one kind are one part, and none is empty. */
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

/** Parts that are read piece by piece. */
class Reader {
  readonly #parts: Changes;
  #index = 0;
  /** So much of the part at `#index` was read. */
  #read = 0;

  constructor(parts: Changes) {
    this.#parts = parts;
  }

  /** The rest of the next part. */
  get next(): Part | undefined {
    const part = this.#parts[this.#index];
    if (part === undefined || this.#read === 0) return part;
    return part.do === 'keep'
      ? { do: 'keep', length: part.length - this.#read }
      : { do: part.do, text: part.text.slice(this.#read) };
  }

  /** Reads on by a length within the next part; answers its text, `''` for what is kept. */
  text(length: number): string {
    const part = this.#parts[this.#index];
    if (part === undefined) return '';
    const text = part.do === 'keep' ? '' : part.text.slice(this.#read, this.#read + length);
    this.#read += length;
    if (this.#read === lengthOf(part)) [this.#index, this.#read] = [this.#index + 1, 0];
    return text;
  }
}
