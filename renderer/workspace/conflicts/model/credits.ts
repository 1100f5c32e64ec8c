/** Names the authors of the changes in a merge. Where the history does not tell, it names only the version. */
import type { Api, KeyName, ReadResult, Sibling } from '../../../../main/contract/index.ts';
import { withCurrentNames } from '../../../../main/shared/columns/renamed-record.ts';
import { Authorship } from '../../../../main/shared/merge/authorship.ts';
import { bodyFieldOf } from '../../../../main/shared/merge/body-field.ts';
import { placesInText, placesInValue, tokensOf } from '../../../../main/shared/merge/change-places.ts';
import type { ChangePlace, ValuePath } from '../../../../main/shared/merge/change-places.ts';
import { ABSENT, sameCell, type Cell, type Decision } from '../../../../main/shared/merge/decision.ts';
import { canonical, isObject, member, parseLossless, type Json } from '../../../../main/shared/merge/json-value.ts';
import { decisionsAmong, textIn } from '../../../../main/shared/merge/text-merge.ts';
import { mergeKindOf } from '../../../../main/shared/merge/versions.ts';
import { asText } from '../../../client/sibling.ts';
import { writerNames } from '../../../client/writer-lists.ts';
import { t } from '../messages.ts';
import { sourceRows } from '../tabular/csv-file.ts';
import type { CellPosition } from '../tabular/row-decision.ts';
import { authorNames, columnNames } from './column-names.ts';
import { passagesOf, type MergeModel, type MergeRead, type NamedDecision } from './merge-model.ts';
import type { Option, Question } from './questions.ts';
import { authorOf, type Author } from './siblings.ts';

export interface Credit {
  /** "Ben", or "in Cleo’s version". */
  readonly name: string;
  readonly authors: readonly Author[];
  /** The time of the change. Absent if `authors` are only those of the version. */
  readonly at?: string;
}

/** A changed part of a decision's text. */
export interface TextPart {
  /** The version's text from the start of the decision up to this part. */
  readonly lead: string;
  readonly before: string;
  readonly after: string;
}

const HISTORY_TIMEOUT_MS = 2_000;

/** A merge works without its history, so a failure gives an empty one. */
export async function readMergeHistory(
  api: Pick<Api, 'history'>,
  name: KeyName,
  { siblings }: ReadResult,
): Promise<readonly Sibling[]> {
  if (siblings.length < 2 || mergeKindOf(siblings.map(asText)) === 'binary') return [];
  return api.history({ ...name, r: 'one', withOlder: true, parents: true, timeoutMs: HISTORY_TIMEOUT_MS }).then(
    ({ current = [], versions }) => [...current, ...versions],
    () => [],
  );
}

interface CreditedQuestions {
  readonly questions: readonly Question[];
  optionsOf(question: Question): readonly Option[];
  creditsOf(columns: readonly number[], decisions: readonly Decision[]): readonly Credit[];
}

/** The authors of the changes that the questions are about. */
export function disputantsOf(merge: CreditedQuestions): readonly Author[] {
  return merge.questions.flatMap((question) =>
    merge
      .optionsOf(question)
      .flatMap(({ columns, isOriginal }) => (isOriginal ? [] : merge.creditsOf(columns, question.decisions)))
      .flatMap(({ authors }) => authors),
  );
}

export class Credits {
  readonly #model: MergeModel;
  readonly #read: MergeRead;
  readonly #self: string;
  readonly #authorship: Authorship<Sibling>;
  readonly #columnNames: readonly string[];
  readonly #unletteredNames: readonly string[];
  readonly #starts = new Map<number, ReadonlyMap<string, number>>();

  constructor(model: MergeModel, read: MergeRead, self: string) {
    this.#model = model;
    this.#read = read;
    this.#self = self;
    this.#columnNames = columnNames(model.columns, self);
    this.#unletteredNames = authorNames(model.columns, self);
    this.#authorship = new Authorship<Sibling>({
      siblings: read.siblings,
      history: read.history ?? [],
      isCopy: ({ origin, derived }) => origin === 'merged' || origin === 'moved' || derived === true,
      contentOf(version) {
        const { value } = asText(withCurrentNames(version, read.specs));
        return model.kind === 'json' ? parseLossless(value ?? '') : value;
      },
    });
  }

  /** Without decisions, names the versions themselves. */
  of(columns: readonly number[], decisions: readonly Decision[], part?: TextPart): readonly Credit[] {
    const all = columns.flatMap((column) => this.#ofColumn(column, decisions, part));
    return all.filter(({ name }, index) => all.findIndex((other) => other.name === name) === index);
  }

  #ofColumn(column: number, decisions: readonly Decision[], part: TextPart | undefined): readonly Credit[] {
    const authors: readonly Author[] = this.#model.columns[column]?.authors ?? [];
    const name = this.#columnNames[column] ?? '';
    if (decisions.every(({ kind }) => kind === 'existence' || kind === 'whole')) return [{ name, authors }];
    const places = decisions.flatMap((decision) => this.#placesOf(decision, column, part));
    const sources = this.#read.siblings
      .filter(({ dot }) => authors.some((author) => author.dot === dot))
      .map((sibling) => this.#authorship.sourcesOf(sibling, places));
    const isLettered = name !== this.#unletteredNames[column];
    const isOnlyBy = (id: string): boolean => authors.every(({ memberId }) => memberId === id);
    if (sources.some((some) => some.length === 0 || some.some(({ isAuthor }) => !isAuthor))) {
      if (isLettered) return [{ name: t('inLetteredVersion', { name }), authors }];
      return [{ name: isOnlyBy(this.#self) ? t('inYourVersion') : t('inVersionOf', { name }), authors }];
    }
    const found = sources.flat().map(({ version }) => authorOf(version));
    const names = writerNames([...this.#model.columns.flatMap((one) => one.authors), ...found]);
    return found.map((author) => {
      const plain = names.get(author.memberId) ?? '';
      const own = author.memberId === this.#self ? t('nameOfYou', { name: plain }) : plain;
      return { name: isOnlyBy(author.memberId) ? name : own, authors: [author], at: author.at };
    });
  }

  #placesOf(decision: NamedDecision, column: number, part: TextPart | undefined): readonly ChangePlace[] {
    const { id, kind, base, cells, position } = decision;
    if (kind === 'type') return [];
    if (position !== undefined) return this.#placesInRow(position, column);
    const path = kind === 'text' ? this.#textPath() : (JSON.parse(id.slice(kind.length)) as ValuePath);
    const somewhere = { path, is: 'somewhere' } as const;
    if (kind === 'order') return [somewhere];
    const cell = cells[column] ?? ABSENT;
    if (kind === 'field' && part === undefined) return placesInField(decision, path, cell);
    const start = kind === 'text' ? this.#startsIn(column).get(id) : 0;
    if (start === undefined) return [somewhere];
    const { lead, before, after } = part ?? { lead: '', before: textIn(base ?? ABSENT), after: textIn(cell) };
    return before === after ? [] : [somewhere, ...placesInText(path, before, after, start + tokensOf(lead).length)];
  }

  /** A cell of a CSV file is a part of its row's text. */
  #placesInRow(cell: CellPosition, column: number): readonly ChangePlace[] {
    const row = decisionsAmong(passagesOf(this.#model)).find(({ id }) => id === cell.row);
    const separator = this.#model.table?.separator;
    if (row === undefined || separator === undefined) return [];
    const [before = [], after = []] = [row.base, row.cells[column]].map(
      (one) => sourceRows(textIn(one ?? ABSENT), separator)[0]?.sources,
    );
    const lead = [...after.slice(0, cell.column), ''].join(separator);
    return this.#placesOf(row, column, { lead, before: before[cell.column] ?? '', after: after[cell.column] ?? '' });
  }

  #textPath(): ValuePath {
    return this.#model.kind === 'json' ? [bodyFieldOf(this.#read.specs)] : [];
  }

  /** The number of tokens before each passage in a version's text. Omits a passage that is not at that position. */
  #startsIn(column: number): ReadonlyMap<string, number> {
    const known = this.#starts.get(column);
    if (known !== undefined) return known;
    const { json, value } = this.#model.columns[column] ?? {};
    const text = isObject(json) ? member(json, bodyFieldOf(this.#read.specs)) : value;
    const all = tokensOf(typeof text === 'string' ? text : '');
    const starts = new Map<string, number>();
    let start = 0;
    for (const passage of passagesOf(this.#model)) {
      const tokens = tokensOf(
        passage.is === 'settled' ? passage.text : textIn(passage.decision.cells[column] ?? ABSENT),
      );
      const isThere = all.slice(start, start + tokens.length).join(' ') === tokens.join(' ');
      if (passage.is === 'decision' && isThere) starts.set(passage.decision.id, start);
      start += tokens.length;
    }
    this.#starts.set(column, starts);
    return starts;
  }
}

function placesInField(
  { base, disputedMembers, tabular }: NamedDecision,
  path: ValuePath,
  cell: Cell,
): readonly ChangePlace[] {
  if (base === undefined) return [{ path, is: 'value' }];
  if (tabular === 'entry') {
    const entry = valueIn(cell) ?? valueIn(base);
    return entry === undefined || sameCell(base, cell)
      ? []
      : [{ path: path.slice(0, -1), is: 'entry', entry: canonical(entry) }];
  }
  const places = placesInValue(path, valueIn(base), valueIn(cell));
  return places.filter((place) => disputedMembers?.includes(place.path[path.length] ?? '') ?? true);
}

function valueIn(cell: Cell): Json | undefined {
  return cell.is === 'value' ? cell.value : undefined;
}
