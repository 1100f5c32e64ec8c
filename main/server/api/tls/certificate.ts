/** The certificate of an HTTPS listener, for programs or for phones. */
import type { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { domainToASCII } from 'node:url';
import type { Clock } from '../../../base/runtime/clock.ts';
import type { Scope } from '../../../base/runtime/scope.ts';
import { WorkQueue } from '../../../base/runtime/work-queue.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { Phrase } from '../../../contract/phrase.ts';
import { messageOf } from '../../../shared/message-of.ts';
import { t } from '../../../shared/messages/certificates.ts';
import { english, type Text } from '../../../shared/phrases.ts';
import { type CertificateFiles, type Credentials, readCredentials, refusal } from './certificate-files.ts';

export interface CertificateSource extends CertificateFiles {
  /** The host name or IP address that the certificate must cover. */
  readonly name?: string;
}

const RELOAD_MS = 60_000;
const WARNING_MS = 14 * 24 * 3_600_000;
const HOST_NAME = /^[\w-]+(\.[\w-]+)*$/;

export class Certificate {
  readonly source: CertificateSource;
  readonly #clock: Clock;
  readonly #handlers = new Set<() => void>();
  #credentials: Credentials | undefined;
  /** Why the last load failed. */
  #error: Text | undefined;
  #reloads: WorkQueue | undefined;

  constructor(clock: Clock, source: CertificateSource) {
    this.#clock = clock;
    this.source = source;
  }

  /** `undefined` until a load has succeeded. */
  get pem(): Credentials['pem'] | undefined {
    return this.#credentials?.pem;
  }

  /** `undefined` until a load has succeeded. */
  get expiresMs(): number | undefined {
    return this.#credentials && Date.parse(this.#credentials.leaf.validTo);
  }

  /** Whether a certificate is loaded, and within its dates. */
  get isValid(): boolean {
    return this.#credentials !== undefined && this.#dateError(this.#credentials.leaf) === undefined;
  }

  covers(name: string): boolean {
    return this.#credentials !== undefined && covers(this.#credentials.leaf, name);
  }

  /**
   * Reads and checks the files. A failure leaves the previous certificate in use. With `acceptsAnyDate`, a certificate
   * outside its dates only causes a warning.
   * @throws ApiError `BAD_REQUEST`.
   */
  async load({ acceptsAnyDate = false } = {}): Promise<void> {
    const previous = this.pem?.cert;
    try {
      const credentials = await readCredentials(this.source);
      this.#checkName(credentials.leaf);
      const dateError = this.#dateError(credentials.leaf);
      if (dateError !== undefined && !acceptsAnyDate) throw refusal(dateError);
      this.#credentials = credentials;
      this.#error = undefined;
    } catch (error) {
      this.#error = (error instanceof ApiError ? error.phrase : undefined) ?? messageOf(error);
      throw error;
    }
    if (this.pem?.cert !== previous) for (const handler of this.#handlers) handler();
  }

  /** Reloads the files every minute until `scope` stops, and logs each new warning. */
  keepLoaded(scope: Scope): void {
    let logged: readonly string[] = [];
    const logWarnings = (): void => {
      const warnings = this.warnings().map(english);
      for (const warning of warnings) if (!logged.includes(warning)) scope.log('warn', warning);
      logged = warnings;
    };
    logWarnings();
    this.#reloads = new WorkQueue(scope, {
      run: async () => {
        await this.load().then(logWarnings, logWarnings);
        return { retryMs: RELOAD_MS };
      },
      failure: 'A certificate could not be reloaded.',
      isDetached: true,
    });
    this.#reloads.add(undefined, RELOAD_MS);
  }

  /** Makes the next reload of `keepLoaded` due now. */
  reload(): void {
    this.#reloads?.add();
  }

  /** Calls `handler` when `pem` has changed. @returns a function that unsubscribes. */
  onRenewal(handler: () => void): () => void {
    this.#handlers.add(handler);
    return () => void this.#handlers.delete(handler);
  }

  warnings(): readonly Phrase[] {
    const leaf = this.#credentials?.leaf;
    const why = this.#error;
    if (leaf === undefined) return why === undefined ? [] : [t.phrase('notServed', { why })];
    const expiresMs = Date.parse(leaf.validTo);
    const expiresSoon = expiresMs - this.#clock.wallMs() <= WARNING_MS;
    const dateWarning =
      this.#dateError(leaf) ?? (expiresSoon ? t.phrase('expiresSoon', this.#dated(expiresMs)) : undefined);
    return [
      ...(dateWarning === undefined ? [] : [dateWarning]),
      ...(why === undefined || english(why) === dateWarning?.text ? [] : [t.phrase('notRenewed', { why })]),
    ];
  }

  #checkName(leaf: X509Certificate): void {
    const { name, certFile: file } = this.source;
    if (name !== undefined && !covers(leaf, name)) {
      const names = leaf.subjectAltName?.replaceAll(/DNS:|IP Address:/g, '');
      throw refusal(names === undefined ? t.phrase('noNames', { file }) : t.phrase('wrongName', { file, name, names }));
    }
  }

  #dateError(leaf: X509Certificate): Phrase | undefined {
    const [fromMs, untilMs] = [Date.parse(leaf.validFrom), Date.parse(leaf.validTo)];
    if (this.#clock.wallMs() < fromMs) return t.phrase('notYetValid', this.#dated(fromMs));
    return this.#clock.wallMs() > untilMs ? t.phrase('expired', this.#dated(untilMs)) : undefined;
  }

  #dated(ms: number): { readonly file: string; readonly time: string } {
    return { file: this.source.certFile, time: `${new Date(ms).toISOString().slice(0, 16).replace('T', ' ')} UTC` };
  }
}

/** Normalizes a typed host name or IPv4 address as browsers do. @throws ApiError `BAD_REQUEST`. */
export function toHostName(typed: string): string {
  const name = /[/\\?#]/.test(typed) ? '' : domainToASCII(typed.trim()).replace(/\.$/, '');
  if (!HOST_NAME.test(name)) throw refusal(t.phrase('badName'));
  return name;
}

/** Follows browsers, which ignore the common name and partial wildcards. */
function covers(leaf: X509Certificate, name: string): boolean {
  if (isIP(name) !== 0) return !name.includes('%') && leaf.checkIP(name) !== undefined;
  return HOST_NAME.test(name) && leaf.checkHost(name, { subject: 'never', partialWildcards: false }) !== undefined;
}
