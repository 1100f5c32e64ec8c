/**
 * The script-free pages that the main process renders: safe mode, quit progress and the passphrase prompt. Their links
 * are actions, which the main process intercepts. All text is escaped.
 */
import { PASSPHRASE_CHARS_MAX } from '../../p2p/bounds.ts';
import { languageTag, type MessagePart } from '../shared/i18n/translator.ts';
import { APP_ORIGIN } from './app-files.ts';
import { t } from './messages.ts';
import type { UnlockPhase } from './unlocking.ts';

export const SAFE_MODE_URL = `${APP_ORIGIN}/safe-mode`;
export const RETRY_URL = `${APP_ORIGIN}/safe-mode/retry`;
export const SHOW_DATA_URL = `${APP_ORIGIN}/safe-mode/show-data`;
export const QUIT_URL = `${APP_ORIGIN}/quitting`;
export const QUIT_NOW_URL = `${APP_ORIGIN}/quitting/now`;
export const QUIT_WAIT_URL = `${APP_ORIGIN}/quitting/wait`;
export const QUIT_STAY_URL = `${APP_ORIGIN}/quitting/stay`;
/** The passphrase form posts to its own URL. */
export const UNLOCK_URL = `${APP_ORIGIN}/unlock`;
export const USE_WORDS_URL = `${APP_ORIGIN}/unlock/words`;
/** Fits the longest passphrase, at three bytes per character and `%XX` per byte. */
export const UNLOCK_BODY_BYTES_MAX = 16_384;

const FIELD = 'passphrase';

/* eslint-disable ringleaf/no-bare-text -- the literals below are HTML and CSS */
const STYLE = `
  :root {
    color-scheme: light dark; font: 15px/1.5 system-ui, sans-serif;
    --accent: light-dark(#17694c, #6fd0a8); --danger: light-dark(#ab2a26, #ff9890);
    background: light-dark(#fbfbfa, #171a19); color: light-dark(#1a201d, #e9edeb);
  }
  body { margin: 0; }
  main { max-width: 36rem; margin: 12vh auto 2rem; padding: 0 2rem; }
  h1 { font-size: 1.5rem; line-height: 1.25; margin: 0 0 .75rem; }
  h2 { font-size: 1rem; margin: 1.75rem 0 .25rem; }
  p { margin: 0 0 .75rem; }
  code { overflow-wrap: anywhere; }
  [role=alert] {
    white-space: pre-line; overflow-wrap: anywhere; margin: 0 0 1rem; padding: .75rem 1rem; border-radius: 8px;
    border-left: 4px solid var(--danger); background: light-dark(#fbe8e6, #42211f);
  }
  a, button, input {
    display: inline-block; box-sizing: border-box; margin: 0 .5rem .5rem 0; padding: .5rem 1rem; font: inherit; color: inherit;
    border: 1px solid light-dark(#868d89, #747d79); border-radius: 8px; background: light-dark(#ffffff, #1d2120); text-decoration: none;
  }
  button { border-color: transparent; background: var(--accent); color: light-dark(#ffffff, #08261b); font-weight: 500; cursor: pointer; }
  :focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
`;
const QUIT_STYLE = `
  main { margin: 0; padding: 1.25rem 1.5rem; }
  h1 { font-size: 1.1rem; margin: 0 0 .5rem; }
  progress { width: 100%; }
`;
const UNLOCK_STYLE = `
  label { display: block; margin: 1rem 0 .25rem; font-weight: 500; }
  input { width: min(24rem, 100%); }
`;

type Fields<Name extends string> = Readonly<Record<Name, string>>;

export function safeModePage({ reason, dataDir, nonce }: Fields<'reason' | 'dataDir' | 'nonce'>): string {
  const body = `<h1>${escaped(t('cannotStart'))}</h1>
<p>${escaped(t('safeModeIntro'))}</p>
<h2>${escaped(t('reason'))}</h2>
<p role="alert">${escaped(reason)}</p>
<p>${markup(t.rich('dataFolder', { path: dataDir }))}</p>
<p>${link(RETRY_URL, t('tryAgain'))}${link(SHOW_DATA_URL, t('showDataFolder'))}</p>`;
  return page({ title: t('safeModeTitle'), nonce, style: '', body });
}

export function quitPage({ words, detail, nonce }: Fields<'words' | 'detail' | 'nonce'>): string {
  const body = `<h1 role="status">${escaped(words)}</h1>
<progress aria-label="${escaped(t('handingOver'))}"></progress>
<p>${escaped(detail)}</p>
<p>${link(QUIT_WAIT_URL, t('wait'))}${link(QUIT_NOW_URL, t('quitAnyway'))}${link(QUIT_STAY_URL, t('keepOpen'))}</p>`;
  return page({ title: t('quitTitle'), nonce, style: QUIT_STYLE, body });
}

interface UnlockFields {
  readonly phase: UnlockPhase;
  readonly nonce: string;
  readonly isEncrypted?: boolean;
}

export function unlockPage({ phase, nonce, isEncrypted = false }: UnlockFields): string {
  const body = `<h1>${escaped(t('unlockHeading'))}</h1>
<p>${escaped(t('unlockIntro'))}</p>
${unlockForm(phase)}
<h2>${escaped(t('lostHeading'))}</h2>
${isEncrypted ? lostWithWords() : lostWithoutWords()}
<p>${link(SHOW_DATA_URL, t('showDataFolder'))}</p>`;
  return page({ title: t('unlockTitle'), nonce, style: UNLOCK_STYLE, body });
}

/** Reads the passphrase from a URL-encoded form body. Returns `null` if it is missing or too long. */
export function passphraseIn(body: string): string | null {
  const passphrase = new URLSearchParams(body).get(FIELD) ?? '';
  return passphrase === '' || passphrase.length > PASSPHRASE_CHARS_MAX ? null : passphrase;
}

function lostWithWords(): string {
  return `<p>${escaped(t('lostEncrypted'))}</p>
<p>${link(USE_WORDS_URL, t('useWords'))}</p>
<p>${escaped(t('lostWords'))}</p>`;
}

function lostWithoutWords(): string {
  return `<p>${escaped(t('lostIntro'))}</p>
<ol>
<li>${escaped(t('lostQuit'))}</li>
<li>${markup(t.rich('lostRename'))}</li>
<li>${escaped(t('lostRejoin'))}</li>
</ol>`;
}

function unlockForm(phase: UnlockPhase): string {
  if (phase === 'trying') return `<p role="status">${escaped(t('unlocking'))}</p>`;
  const alert = phase === 'wrong' ? `<p role="alert">${escaped(t('wrongPassphrase'))}</p>\n` : '';
  return `${alert}<form method="post" action="${UNLOCK_URL}">
<label for="${FIELD}">${escaped(t('passphrase'))}</label>
<input id="${FIELD}" name="${FIELD}" type="password" autocomplete="off" required autofocus maxlength="${PASSPHRASE_CHARS_MAX}">
<button type="submit">${escaped(t('unlock'))}</button>
</form>`;
}

function page({ title, nonce, style, body }: Fields<'title' | 'nonce' | 'style' | 'body'>): string {
  return `<!doctype html>
<html lang="${languageTag()}">
<head>
<meta charset="utf-8">
<title>${escaped(title)}</title>
<style nonce="${escaped(nonce)}">${STYLE}${style}</style>
</head>
<body>
<main>
${body}
</main>
</body>
</html>
`;
}

function link(url: string, text: string): string {
  return `<a href="${url}">${escaped(text)}</a>`;
}

function markup(parts: readonly MessagePart[]): string {
  return parts
    .map(({ tag, text }) => (tag === undefined ? escaped(text) : `<${tag}>${escaped(text)}</${tag}>`))
    .join('');
}

function escaped(text: string): string {
  return text.replace(/[&<>"']/g, (mark) => `&#${mark.charCodeAt(0)};`);
}
