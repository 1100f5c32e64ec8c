/** Derives the name of a Logseq page from its path, by the settings in `logseq/config.edn`. */
import { posix } from 'node:path';
import { percentDecode } from '../../../../shared/links/targets.ts';

const DEFAULT_TITLE_FORMAT = 'MMM do, yyyy';
const DATE_TOKENS = /'[^']*'|do|y+|Y+|M+|d+|E+/g;
const MONTHS = 'January February March April May June July August September October November December'.split(' ');
const WEEKDAYS = 'Sunday Monday Tuesday Wednesday Thursday Friday Saturday'.split(' ');

export class Naming {
  readonly #config: string;
  readonly #hidden: readonly string[];
  readonly #journalFile: RegExp;
  readonly #journalTokens: readonly string[];
  readonly #titleFormats: readonly string[];

  constructor(config: string) {
    this.#config = config.replaceAll(/("(?:[^"\\]|\\.)*")|;.*/g, '$1');
    const hidden = /:hidden\s*\[([^\]]*)/.exec(this.#config)?.[1] ?? '';
    this.#hidden = ['logseq', 'assets', ...Array.from(hidden.matchAll(/"\/?([^"]*?)\/?"/g), ([, path = '']) => path)];
    const fileFormat = this.#setting('journal/file-name-format') ?? 'yyyy_MM_dd';
    this.#journalTokens = fileFormat.match(/yyyy|MM|dd/g) ?? [];
    this.#journalFile = new RegExp(`^${this.#journalTokens.map(({ length }) => `(\\d{${length}})`).join('\\D?')}$`);
    const titleFormat = this.#setting('journal/page-title-format') ?? this.#setting('date-formatter');
    // Links keep the format that was set when they were written.
    this.#titleFormats = [...new Set([titleFormat ?? DEFAULT_TITLE_FORMAT, DEFAULT_TITLE_FORMAT])];
  }

  /** Whether Logseq reads the file as a page. */
  isPage(path: string): boolean {
    return /\.(?:md|markdown|org)$/i.test(path) && !this.#hidden.some((one) => `${path}/`.startsWith(`${one}/`));
  }

  namesOf(path: string): readonly string[] {
    const { name } = posix.parse(path);
    const day = this.#dayOf(name);
    if (day !== undefined) return this.#titleFormats.map((format) => formatDay(day, format));
    const separator = this.#config.includes(':triple-lowbar') ? /___/g : /___|\./g;
    return [name.replaceAll(separator, '/').replaceAll(/(?:%[\da-f]{2})+/gi, percentDecode)];
  }

  #setting(name: string): string | undefined {
    return new RegExp(`:${name}\\s+"([^"]{1,100})"`).exec(this.#config)?.[1];
  }

  #dayOf(name: string): Date | undefined {
    const numbers = this.#journalFile.exec(name)?.slice(1);
    const iso = ['yyyy', 'MM', 'dd'].map((token) => numbers?.[this.#journalTokens.indexOf(token)]).join('-');
    const day = new Date(`${iso}T00:00Z`);
    return Number.isNaN(day.getTime()) ? undefined : day;
  }
}

/** Logseq names months and weekdays in English, whatever its language. */
function formatDay(day: Date, format: string): string {
  const date = day.getUTCDate();
  return format.replaceAll(DATE_TOKENS, (token) => {
    const number = (value: number): string => String(value).padStart(token.length, '0');
    const word = (text = ''): string => (token.length > 3 ? text : text.slice(0, 3));
    if (token === 'do') return `${date}${['th', 'st', 'nd', 'rd'][date > 10 && date < 14 ? 0 : date % 10] ?? 'th'}`;
    if (token.startsWith("'")) return token.slice(1, -1);
    if (token.startsWith('d')) return number(date);
    if (token.startsWith('E')) return word(WEEKDAYS[day.getUTCDay()]);
    if (token.startsWith('M'))
      return token.length > 2 ? word(MONTHS[day.getUTCMonth()]) : number(day.getUTCMonth() + 1);
    return number(token.length === 2 ? day.getUTCFullYear() % 100 : day.getUTCFullYear());
  });
}
