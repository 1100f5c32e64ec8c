/**
 * Makes names safe to display. Invisible characters, bidi controls and unusual spaces can make a name look like another
 * name. Each is replaced with a marker such as ⟨U+202E⟩, and so are the marker brackets themselves, so two names never
 * look the same because of invisible characters. Similar letters from different scripts are not handled.
 *
 * A name with right-to-left letters is wrapped in an isolate, so that it cannot reorder the surrounding text. Use the
 * result only for display; requests need the original name.
 */

/** Emoji sequences are kept intact, although they contain invisible joiners. */
const EMOJI = '\\p{RGI_Emoji}';
const UNSEEN = '[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Co}\\p{Zl}\\p{Zp}\\p{Default_Ignorable_Code_Point}\\u2800\\u27E8\\u27E9]';
/** In names, every space is marked except a single ASCII space between words. */
const HIDDEN_IN_NAME = `${UNSEEN}|(?! )\\p{Zs}|^ | $| (?= )`;
const HIDDEN_IN_TEXT = `[${UNSEEN}--[\\n\\r\\t\\u2800\\u27E8\\u27E9]]`;
const HIDES_IN_NAME = new RegExp(HIDDEN_IN_NAME, 'v');
const HIDES_IN_TEXT = new RegExp(HIDDEN_IN_TEXT, 'v');
const PLAIN = /^[!-~]+(?: [!-~]+)*$/;
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefe\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;
const FIRST_STRONG_ISOLATE = '\u2068';
const POP_ISOLATE = '\u2069';

export function visible(name: string): string {
  if (PLAIN.test(name)) return name;
  const shown = HIDES_IN_NAME.test(name) ? marked(name, HIDDEN_IN_NAME) : name;
  return RIGHT_TO_LEFT.test(shown) ? FIRST_STRONG_ISOLATE + shown + POP_ISOLATE : shown;
}

/** Like `visible`, for the text of a value: line breaks and spaces are left as they are. */
export function visibleText(text: string): string {
  return HIDES_IN_TEXT.test(text) ? marked(text, HIDDEN_IN_TEXT) : text;
}

/** Formats `bucket/key`. The parts are escaped separately, so that neither can reorder the other. */
export function visibleKey(bucket: string, key: string): string {
  return `${visible(bucket)}/${visible(key)}`;
}

/** Compiled patterns, keyed by the `hidden` source. */
const patterns = new Map<string, RegExp>();

/** Compiles the pattern on first use: with all emoji in it, compiling takes longer than rendering a list. */
function marked(text: string, hidden: string): string {
  const pattern = patterns.get(hidden) ?? new RegExp(`(${EMOJI})|${hidden}`, 'gv');
  patterns.set(hidden, pattern);
  return text.replace(pattern, (found, emoji?: string) => (emoji === undefined ? markOf(found) : found));
}

function markOf(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  return `⟨U+${code.toString(16).toUpperCase().padStart(4, '0')}⟩`;
}
