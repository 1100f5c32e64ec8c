/** Reads the selected keys and their attachments with the reader of exports, and yields them as the items of an import. */
import { IDS_BUCKET } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName, Params } from '../../contract/index.ts';
import { unless } from '../../base/disk/local-file.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import { setUpUsed } from '../../base/engine/fetch-missed.ts';
import { groupsOf, UNSIZED_BYTES } from '../../base/engine/groups.ts';
import { isOneOffline, type Team, TeamSource, type Version } from '../exports/source.ts';
import type { Item, ValueItem } from '../imports/reader.ts';
import { streamed } from '../imports/sources/entry.ts';
import type { KeyFailure } from '../../base/runtime/job-progress.ts';
import { isFile, languageOf } from '../../shared/content-type.ts';
import { mayHaveLinks } from '../../shared/links/scan.ts';
import { t } from '../../shared/messages/teams.ts';
import type { CopyTeam } from './ports.ts';
import { keyId } from '../../shared/same-key.ts';

export type Selected = Required<Pick<Params<'startTeamCopy'>, 'bucket' | 'toBucket' | 'keys' | 'folders'>>;

export interface CopiedKey extends KeyName {
  /** A `file` was selected. An `attachment` is copied only because a selected key links to it. */
  readonly role: 'note' | 'file' | 'attachment';
}

/** Keys keep their names. Attachments in other buckets keep their bucket too. */
export function copyDestinationOf({ bucket, key }: KeyName, selected: Pick<Selected, 'bucket' | 'toBucket'>): KeyName {
  return { bucket: bucket === selected.bucket ? selected.toBucket : bucket, key };
}

/** Without `links`, attachments outside the selection are not read. */
type SourceTeam = Team & Partial<Pick<CopyTeam, 'links'>>;

export class CopySelection {
  readonly copied: CopiedKey[] = [];
  readonly failures: KeyFailure[] = [];
  readonly #linked = new Map<string, KeyName>();
  readonly #team: SourceTeam;
  readonly #selected: Selected;
  readonly #source: TeamSource;
  readonly #signal: AbortSignal;
  readonly #ids = new Map<string, string[]>();
  #rowIndexes: ReadonlyMap<string, number> = new Map();
  #hasRecords = false;
  #mayLackAttachments = false;

  constructor(team: SourceTeam, selected: Selected, signal: AbortSignal) {
    this.#team = team;
    this.#selected = selected;
    this.#signal = signal;
    this.#source = new TeamSource(team, true, signal);
  }

  get isMaybeStale(): boolean {
    return this.#source.gaps.maybeStale === true || this.#mayLackAttachments;
  }

  /** @throws ApiError `NOT_FOUND` if nothing is selected. */
  async *items(): AsyncGenerator<Item, void> {
    const { bucket, toBucket, keys, folders } = this.#selected;
    const weights = new Map(keys.map((key) => [key, UNSIZED_BYTES]));
    for (const prefix of folders)
      for await (const { key, weight } of this.#source.list(bucket, prefix)) weights.set(key, weight);
    await setUpUsed(this.#team.engine, [IDS_BUCKET]);
    for await (const { id, name } of this.#source.ids()) {
      this.#signal.throwIfAborted();
      if (name.bucket === bucket) this.#ids.getOrInsert(name.key, []).push(id);
    }
    this.#rowIndexes = await this.#source.rowIndexes(bucket);
    const names = [...weights.keys()].map((key) => ({ bucket, key }));
    yield* this.#read(names, ({ key }) => weights.get(key) ?? UNSIZED_BYTES, false);
    for await (const { name, listedAs = name } of this.#source.moved())
      this.#skip(listedAs.key, new ApiError('CHANGED_MEANWHILE', t.phrase('movedMeanwhile')));
    const linked = [...this.#linked.values()].filter((name) => name.bucket !== bucket || !weights.has(name.key));
    yield* this.#read(linked, () => UNSIZED_BYTES, true);
    const { columns, views } = await this.#source.schema(bucket);
    const hasTable = columns.length + views.length > 0 && (this.#hasRecords || folders.includes(''));
    if (hasTable) yield { kind: 'table', bucket: toBucket, columns, views };
    else if (this.copied.length + this.failures.length === 0)
      throw new ApiError('NOT_FOUND', t.phrase('nothingToCopy'));
  }

  async *#read(
    names: readonly KeyName[],
    weightOf: (name: KeyName) => number,
    areLinked: boolean,
  ): AsyncGenerator<ValueItem, void> {
    const giveWay = createYielder();
    for (const group of groupsOf(names, weightOf)) {
      const found = await Promise.all(group.map((name) => this.#source.versions(name)));
      for (const [at, name] of group.entries()) {
        await giveWay();
        this.#signal.throwIfAborted();
        const item = await this.#buildValueItem(name, found[at], areLinked);
        if (item !== undefined) yield item;
      }
    }
  }

  async #buildValueItem(
    name: KeyName,
    versions: readonly Version[] | undefined,
    isLinked: boolean,
  ): Promise<ValueItem | undefined> {
    const { key } = name;
    if (versions === undefined && isOneOffline(this.#team.engine))
      return this.#skip(key, new ApiError('QUORUM_UNREACHABLE', t.phrase('offline')));
    const [version, other] = versions ?? [];
    if (version === undefined || (isLinked && !isFile(version.contentType))) return undefined;
    if (other !== undefined) return this.#skip(key, new ApiError('HAS_SIBLINGS', t.phrase('mergeFirst')));
    const { contentType, size } = version;
    const content = await version.open();
    if (content === undefined) return this.#skip(key, new ApiError('QUORUM_UNREACHABLE', t.phrase('offline')));
    const role = isLinked ? 'attachment' : isFile(contentType) ? 'file' : 'note';
    if (role === 'note' && content instanceof Uint8Array) await this.#findLinks(name, content, contentType);
    this.#hasRecords ||= languageOf(contentType) === 'json';
    this.copied.push({ ...name, role });
    const ids = isLinked ? undefined : this.#ids.get(key);
    const chunks = (): AsyncIterable<Uint8Array> => (content instanceof Uint8Array ? streamed([content]) : content);
    return {
      kind: 'value',
      ...copyDestinationOf(name, this.#selected),
      contentType,
      content: { path: key, size, modifiedMs: undefined, chunks },
      ...(ids && { ids }),
      rowIndex: isLinked ? undefined : this.#rowIndexes.get(key),
    };
  }

  async #findLinks(name: KeyName, bytes: Uint8Array, contentType: string): Promise<void> {
    const text = Buffer.from(bytes).toString();
    if (!text.includes('[') || !mayHaveLinks(text, contentType)) return;
    // The key may have been deleted after it was read.
    const found = await this.#team.links?.links(name, { signal: this.#signal }).catch(unless('NOT_FOUND'));
    for (const { to } of found?.links ?? []) if (to !== null) this.#linked.set(keyId(to), to);
    this.#mayLackAttachments ||= found?.partial === true && found.links.some(({ to }) => to === null);
  }

  #skip(key: string, error: ApiError): undefined {
    this.failures.push({ key, error });
    return undefined;
  }
}
