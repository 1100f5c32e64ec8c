/** Texts about dials, for HTTP answers and the command line. */
import type { DialOutcome } from '../../contract/status/doctor-facts.ts';
import type { Phrase } from '../../contract/phrase.ts';
import { t } from '../../shared/messages/membership.ts';
import { dialAnswer, duration, permissionAdvice, sentences } from '../../shared/phrases.ts';

/** "4 s", "3 min". */
export function span(ms: number): string {
  return duration(ms).text;
}

export function dialAnswerText(outcome: DialOutcome, platform: string = process.platform): string {
  return dialAnswer(outcome, platform).text;
}

/** The likely cause of a failed join, and its remedy. */
export function joinAdvicePhrase(outcome: DialOutcome, platform: string): Phrase {
  return sentences(t.phrase('joinAdvice', { outcome }), ...permissionAdvice(outcome, platform));
}
