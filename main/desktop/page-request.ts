import * as v from 'valibot';
import type { DesktopRequest } from '../contract/device/desktop.ts';
import { teamFileOf } from './team-files.ts';
import { isLanguageChoice } from '../shared/i18n/languages.ts';

const BLOB_URL_CHARS_MAX = 200;
/** The page may only download its own blobs and team files. */
const fileUrl = v.pipe(
  v.string(),
  v.check((url) => (url.startsWith('blob:') && url.length <= BLOB_URL_CHARS_MAX) || teamFileOf(url) !== null),
);
const switches = v.strictObject({
  closeToTray: v.optional(v.boolean()),
  startAtLogin: v.optional(v.boolean()),
  notifications: v.optional(v.boolean()),
  keyNames: v.optional(v.boolean()),
  spelling: v.optional(v.boolean()),
});
/** Each entry gets a digit as its shortcut. */
const GO_MENU_ENTRIES_MAX = 9;
const LABEL_CHARS_MAX = 100;
const goMenuEntry = v.strictObject({
  label: v.pipe(v.string(), v.maxLength(LABEL_CHARS_MAX)),
  route: v.pipe(v.string(), v.regex(/^#\/[a-z-]{1,40}$/)),
});
const requestSchema = v.variant('type', [
  v.strictObject({ type: v.picklist(['state', 'save-diagnostics', 'show-log', 'choose-folder']) }),
  v.strictObject({ type: v.picklist(['open-file', 'stop-file']), url: fileUrl }),
  v.strictObject({ type: v.literal('working-copy'), path: v.string(), action: v.picklist(['open', 'show']) }),
  v.strictObject({ type: v.literal('erase-storage'), items: v.array(v.strictTuple([v.string(), v.string()])) }),
  v.strictObject({ type: v.literal('storage-change'), name: v.string(), value: v.nullable(v.string()) }),
  v.strictObject({ type: v.literal('uploads'), state: v.picklist(['none', 'running', 'paused', 'failed']) }),
  v.strictObject({ type: v.literal('typing'), isUnsaved: v.boolean() }),
  v.strictObject({ type: v.literal('drafts'), hasDrafts: v.boolean() }),
  v.strictObject({ type: v.literal('language'), choice: v.custom<string>(isLanguageChoice) }),
  v.strictObject({
    type: v.literal('go-menu'),
    entries: v.pipe(v.array(goMenuEntry), v.maxLength(GO_MENU_ENTRIES_MAX)),
    isReadOnly: v.optional(v.boolean()),
  }),
  v.strictObject({ type: v.literal('change'), change: switches }),
]);

/** Validates a request from the page. Returns `null` if it is not allowed. */
export function pageRequestOf(raw: unknown): DesktopRequest | null {
  const parsed = v.safeParse(requestSchema, raw);
  if (!parsed.success) return null;
  const { output } = parsed;
  if (output.type !== 'change') return output;
  const given = Object.fromEntries(Object.entries(output.change).filter(([, value]) => value !== undefined));
  return { type: 'change', change: given };
}
