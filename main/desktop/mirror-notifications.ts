/** The notifications about mirrors, whose user works in other programs and would not see the window. */
import * as v from 'valibot';
import { parseOrNull } from '../base/formats/parse.ts';
import type { KeyName } from '../contract/index.ts';
import { type FolderTitles, titleOfBucket } from '../shared/folder-titles.ts';
import { nameList, translated } from '../shared/phrases.ts';
import { visible } from '../shared/visible.ts';
import { type NotificationText, shortened } from './conflict-notifications.ts';
import { t } from './messages.ts';

const mirrorsSchema = v.object({
  mirrors: v.array(
    v.object({
      bucket: v.string(),
      state: v.string(),
      files: v.number(),
      question: v.optional(v.object({ reason: v.string(), files: v.number() })),
    }),
  ),
});

/** Reports each pause that needs an answer once. */
export class MirrorPauses {
  #reported: readonly string[] = [];

  /** @param answer The result of the `mirrors` call. @returns The buckets whose pause is new. */
  take(answer: unknown): readonly string[] {
    const known = this.#reported;
    this.#reported = this.pausedIn(answer) ?? known;
    return this.#reported.filter((bucket) => !known.includes(bucket));
  }

  /** Returns the buckets whose pause needs an answer, or `null` if `answer` is invalid. */
  pausedIn(answer: unknown): readonly string[] | null {
    const mirrors = parseOrNull(mirrorsSchema, answer)?.mirrors;
    if (mirrors === undefined) return null;
    return mirrors
      .filter(({ bucket, state, files, question }) =>
        // A restarted member is `syncing` until it finds the same question again.
        question === undefined
          ? state === 'syncing' && this.#reported.includes(bucket)
          : // A missing folder without any of its files may be an unplugged drive, which resumes automatically.
            state === 'paused' && (question.reason !== 'folder-missing' || question.files < files),
      )
      .map(({ bucket }) => bucket);
  }
}

export function pausedText(bucket: string, showNames: boolean, folders: FolderTitles): NotificationText {
  const folder = shortened(visible(titleOfBucket(folders, bucket)));
  return {
    title: showNames ? t('mirrorPausedNamed', { folder }) : t('mirrorPaused'),
    body: t('mirrorPausedBody'),
    route: `#/keys/${encodeURIComponent(bucket)}`,
  };
}

export function openElsewhereText(
  { bucket, key }: KeyName,
  people: readonly string[],
  showNames: boolean,
): NotificationText {
  const names = visible(translated(nameList(people)));
  const file = shortened(visible(key.slice(key.lastIndexOf('/') + 1)));
  return {
    title: showNames ? t('openElsewhereNamed', { names, file, count: people.length }) : t('openElsewhere'),
    body: t('openElsewhereBody'),
    route: `#/keys/${encodeURIComponent(bucket)}/${encodeURIComponent(key)}`,
  };
}
