import { languageTag } from '../../main/shared/i18n/translator.ts';
import { CallError, displayMessageOf } from './client.ts';
import { asSentence } from './error-text.ts';

/**
 * Describes an error if the member rejected the parameter `field`, and returns `null` for any other error. The member
 * starts its English message with the name of the parameter: "person: …".
 */
export function errorOfField(error: unknown, field: string): string | null {
  const prefix = `${field}: `;
  const shown = displayMessageOf(error);
  const english = (error instanceof CallError ? error.body?.message : undefined) ?? shown;
  if (!english.startsWith(prefix)) return null;
  if (languageTag() !== 'en' || !shown.startsWith(prefix)) return shown;
  const reason = shown.slice(prefix.length);
  return asSentence(`${reason.charAt(0).toUpperCase()}${reason.slice(1)}`);
}
