import { versionTexts } from '../../../../main/shared/table/versions.ts';
import { type TextVersion, textVersions } from '../../../content/paper/versions.ts';
import type { Entry } from '../entry/entry.svelte.ts';

/** The versions of the open key with its unsaved edits, or none if it has no conflict. */
export function printedVersions({ read, inConflict, current, disputed, text }: Entry): readonly TextVersion[] {
  if (read === null || !inConflict) return [];
  const stored = textVersions(read.siblings);
  if (disputed === undefined) return stored.map((one) => (one.sibling.dot === current?.dot ? { ...one, text } : one));
  const texts = versionTexts({ text, disputed, versions: stored.map((one) => one.text ?? null) });
  return stored.map(({ sibling }, at) => ({ sibling, text: texts[at] ?? undefined }));
}
