/** Plays the acts of one history through a window's calls, under a prefix of its own. */
import type { Api } from '../../../main/contract/index.ts';
import { readHistory, readKey } from '../../../main/shared/reads.ts';
import { valueOf } from '../product/content.ts';
import { textsOf } from '../product/view.ts';
import { type Act, actsOf, type Part } from './names.ts';
import {
  amountOf,
  type Fault,
  faultsOf,
  hasNeedlessConflict,
  isAlive,
  isKnownIn,
  otherIdOf,
  type Played,
} from './oracle.ts';
import {
  BUCKET as bucket,
  describe,
  entriesOf,
  type ShownKey,
  FINAL,
  RECORD,
  type Row,
  rowsOf,
  type Screen,
  screenOf,
  tokensOf,
} from './screen.ts';

export interface Outcome {
  readonly name: string;
  readonly faults: readonly Fault[];
  readonly hasNeedlessConflict: boolean;
  /** Acts that the screen did not allow, and the rest of their parts. */
  readonly unplayedActs: number;
  /** Edits of a live record that were not demanded, because only expired versions held them. */
  readonly expiredEdits: number;
  /** The final screens, and the errors of failed acts. */
  readonly end: string;
  readonly trace: readonly string[];
}

interface Turn {
  readonly api: Api;
  readonly part: Part;
  readonly number: number;
  readonly screen: Screen;
}

/** `undefined` if the screen did not allow the act. */
type Effect = Pick<Played, 'token'> | undefined;

const FIRST_TITLE = 'X';

export class History {
  readonly prefix: string;
  readonly #name: string;
  readonly #saves: number;
  /** The key of the linked note begins with this text. The note is outside every folder that moves. */
  readonly #notePrefix: string;
  readonly #played: Played[] = [{ act: 'edit', part: 'start', number: 0, token: 'w0' }];
  /** The key that the record last left in each part, by a rename or a deletion. */
  readonly #vacated = new Map<Part, string>();
  readonly #errors: string[] = [];
  readonly #trace: string[] = [];
  #expired: readonly Played[] = [];

  constructor(name: string, index: number, saves: number) {
    this.prefix = `h${index}/`;
    this.#name = name;
    this.#saves = saves;
    this.#notePrefix = `note${index}-`;
  }

  async create(api: Api): Promise<void> {
    const hasLink = actsOf(this.#name).includes('rename-linked');
    const note = `${this.#notePrefix}0`;
    if (hasLink) await api.put({ bucket, key: `${note}.md`, ...valueOf(`${note}.md`, note) });
    const row = { id: RECORD, stock: 0, ...(hasLink && { ringleaf_body: `[[${note}]]` }), w0: FINAL };
    await put(api, `${this.prefix}a/${FIRST_TITLE}.json`, row, '');
  }

  async play(api: Api, part: Part): Promise<void> {
    for (const act of actsOf(this.#name, part)) {
      const number = this.#played.length;
      const screen = await screenOf(api, this.prefix);
      this.#trace.push(`${part} ${number} ${act}, seeing ${describe(screen)}`);
      const effect = await this.#act(act, { api, part, number, screen }).catch(
        (error: unknown) => void this.#errors.push(`${part} ${act}: ${String(error)}`),
      );
      if (effect === undefined) {
        this.#trace.push(`${part} ends without this act`);
        return;
      }
      this.#played.push({ act, part, number, ...effect });
    }
  }

  /** Notes the edits of which no device shows a live version. Each device comes with the last part that it knows. */
  async noteExpiry(devices: readonly (readonly [Api, Part])[]): Promise<void> {
    this.#expired = this.#played.filter(({ token }) => token !== undefined);
    for (const [api, part] of devices)
      if (rowsOf(await screenOf(api, this.prefix), RECORD).length > 0)
        this.#expired = this.#expired.filter((one) => !isKnownIn(part, one));
  }

  async judge(apis: readonly Api[]): Promise<Outcome> {
    const screens = await Promise.all(apis.map((api) => screenOf(api, this.prefix)));
    const faults = new Set(faultsOf(this.#played, screens, this.#expired));
    if (this.#errors.length > 0) faults.add('failed-act');
    return {
      name: this.#name,
      faults: [...faults],
      hasNeedlessConflict: screens.some(hasNeedlessConflict),
      unplayedActs: actsOf(this.#name).length - (this.#played.length - 1),
      expiredEdits: isAlive(this.#played) ? this.#expired.length : 0,
      end: [...new Set(screens.map(describe)), ...this.#errors].join(' / '),
      trace: this.#trace,
    };
  }

  async #act(act: Act, turn: Turn): Promise<Effect> {
    const { api, part, number, screen } = turn;
    const [entry] = entriesOf(screen, RECORD);
    if (isAlive(this.#played.filter((one) => isKnownIn(part, one))) !== (entry !== undefined))
      throw new Error(`the record is ${entry === undefined ? 'lost' : 'revived'} before the act`);
    if (act === 'create-other') return this.#createOther(turn);
    if (act === 'undelete') return this.#undelete(turn);
    if (entry === undefined) return undefined;
    if (entry.rows.some(({ id }) => id !== RECORD)) throw new Error('the record shares its key before the act');
    const { key } = entry;
    switch (act) {
      case 'edit':
        return this.#edit(turn, entry);
      case 'take-back':
        return takeBack(api, entry);
      case 'take':
        await api.patch({
          bucket,
          key,
          fields: [],
          add: [{ field: 'stock', amount: `${amountOf(number)}` }],
          fallback: true,
        });
        return {};
      case 'delete':
        await api.deleteRecord({ bucket, key });
        this.#vacated.set(part, key);
        return {};
      case 'move-folder':
        await api.move({
          from: { bucket, key: folderOf(key) },
          to: { bucket, key: `${this.prefix}f${number}/` },
          folder: true,
        });
        return {};
      case 'rename':
        return this.#rename(turn, key, `R${number}`);
      case 'rename-same':
        return this.#rename(turn, key, 'S');
      case 'rename-back':
        return this.#rename(turn, key, FIRST_TITLE);
      case 'rename-linked':
        return this.#renameLinked(turn, entry);
    }
  }

  async #createOther({ api, part, number, screen }: Turn): Promise<Effect> {
    const key = this.#vacatedIn(part);
    if (key === undefined || isTaken(screen, key)) return undefined;
    await put(api, key, { id: otherIdOf(number), stock: 0 }, (await readKey(api, { bucket, key })).context);
    return {};
  }

  async #undelete({ api, part, screen }: Turn): Promise<Effect> {
    const key = this.#vacatedIn(part);
    if (key === undefined || entriesOf(screen, RECORD).length > 0) return undefined;
    await api.undelete({ bucket, key, ...(isTaken(screen, key) && { version: await replacedVersion(api, key) }) });
    return {};
  }

  async #edit({ api, number }: Turn, { key, context, rows }: ShownKey): Promise<Effect> {
    if (rows.length > 1) return undefined;
    const token = `w${number}`;
    let latest = context;
    for (let save = 1; save <= this.#saves; save += 1)
      latest = await put(api, key, { ...rows[0]!, [token]: save < this.#saves ? `draft${save}` : FINAL }, latest);
    return { token };
  }

  async #rename({ api, part, screen }: Turn, key: string, title: string): Promise<Effect> {
    const to = `${folderOf(key)}${title}.json`;
    if (isTaken(screen, to)) return undefined;
    await api.move({ from: { bucket, key }, to: { bucket, key: to } });
    this.#vacated.set(part, key);
    return {};
  }

  async #renameLinked({ api, number }: Turn, { key, rows }: ShownKey): Promise<Effect> {
    const { keys } = await api.keys({ bucket, prefix: this.#notePrefix, here: true });
    const note = keys.find((one) => rows.some((row) => row.ringleaf_body === `[[${one.key.replace('.md', '')}]]`));
    if (note === undefined) return undefined;
    const title = `${this.#notePrefix}${number}`;
    await api.move({ from: { bucket, key: note.key }, to: { bucket, key: `${title}.md` } });
    const { siblings } = await readKey(api, { bucket, key }, { here: true });
    if (!textsOf(siblings).some((text) => text.includes(`[[${title}]]`))) throw new Error('the link was not rewritten');
    return {};
  }

  #vacatedIn(part: Part): string | undefined {
    return this.#vacated.get(part) ?? this.#vacated.get('P');
  }
}

async function takeBack(api: Api, { key, context, rows }: ShownKey): Promise<Effect> {
  const token = tokensOf(rows[0]!).at(-1);
  if (rows.length > 1 || token === undefined) return undefined;
  await put(api, key, { ...rows[0]!, [token]: undefined }, context);
  return { token };
}

/** The record's last version at a key that another record has taken. */
async function replacedVersion(api: Api, key: string): Promise<string> {
  const { versions } = await readHistory(api, { bucket, key });
  const own = versions.find((one) => one.otherRecord && textsOf([one]).join().includes(`"${RECORD}"`));
  if (own === undefined) throw new Error('the history lacks the deleted record');
  return own.dot;
}

/** Returns the context of the new version. */
async function put(api: Api, key: string, row: Row, context: string): Promise<string> {
  const value = valueOf(key, JSON.stringify(row));
  return (await api.put({ bucket, key, ...value, fallback: true, ...(context !== '' && { context }) })).context;
}

function isTaken(screen: Screen, key: string): boolean {
  return screen.some((entry) => entry.key === key);
}

function folderOf(key: string): string {
  return key.slice(0, key.lastIndexOf('/') + 1);
}
