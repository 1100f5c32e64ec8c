/** Decides what the status indicator says. Offline devices are normal, so they never colour it. */
import type { UploadState } from '../../../main/contract/device/desktop.ts';
import type { Job, Safety as MemberSafety } from '../../../main/contract/index.ts';
import { closingText } from '../../../main/shared/phrases.ts';
import { visible } from '../../../main/shared/visible.ts';
import type { App } from '../../context/app.svelte.ts';
import { jobName } from '../../context/job-text.ts';
import { t as common } from '../messages.ts';
import { t } from './messages.ts';

export interface Safety {
  readonly verdict:
    | MemberSafety['verdict']
    | `upload-${Exclude<UploadState, 'none'>}`
    | 'unsaved'
    | 'lost'
    | 'connected';
  readonly text: string;
  /** Explains a verdict of the window's own. */
  readonly hint?: string;
  readonly closing?: MemberSafety;
  /** Names the team of `closing`, if it is not this window's. */
  readonly inTeam?: string;
}

export function safetyOf(app: App): Safety {
  const own = app.connection === 'open' ? app.status?.safety : undefined;
  if (own === undefined) return { verdict: 'lost', text: app.isPhone ? t('notConnected') : common('stopped') };
  if (app.isPhone && app.status?.membership?.status === 'removed')
    return { verdict: 'lost', text: t('computerRemoved') };
  return uploadSafety(app, own) ?? savedSafety(app, own);
}

/** Closing would lose an upload, so it replaces every verdict but those that explain why nothing can be saved. */
function uploadSafety({ pendingUploads: { state }, isPhone }: App, { verdict }: MemberSafety): Safety | undefined {
  if (state === 'none' || (!isPhone && (verdict === 'read-only' || verdict === 'unstored'))) return undefined;
  return { verdict: `upload-${state}`, text: t('uploads', { state }), hint: t('uploadsHint', { state }) };
}

function savedSafety(app: App, own: MemberSafety): Safety {
  const unsaved = { verdict: 'unsaved', text: common('unsavedTyping'), hint: common('unsavedTypingHint') } as const;
  // The member's verdict is about the computer, not the phone.
  if (app.isPhone) return app.unsavedTyping.isAny ? unsaved : { verdict: 'connected', text: t('connected') };
  // Closing the app stops every team, so another team's no replaces this team's yes.
  const other = own.isSafe ? app.otherTeams.find((team) => team.safety?.isSafe === false) : undefined;
  const closing = withWindowVerdict(other?.safety ?? own);
  // Unsaved typing replaces a yes. The other verdicts already say no, and name a more lasting cause.
  if (closing.isSafe && app.unsavedTyping.isAny) return unsaved;
  return {
    verdict: closing.verdict,
    text: visible(closingText(closing).words),
    closing,
    ...(other && { inTeam: common('inOtherTeam', { team: visible(other.title ?? other.name ?? '') }) }),
  };
}

function withWindowVerdict(safety: MemberSafety): MemberSafety {
  return { ...safety, verdict: safety.phrases?.verdict ?? safety.verdict };
}

export function toneOf({ verdict }: Safety, needsBackup: boolean): 'danger' | 'warn' | 'ok' | 'neutral' {
  if (['unstored', 'read-only', 'lost', 'upload-failed'].includes(verdict)) return 'danger';
  if (needsBackup) return 'warn';
  return verdict === 'safe' || verdict === 'covered' || verdict === 'connected' ? 'ok' : 'neutral';
}

export function progressText(job: Job, others: number): string {
  if (others > 0) return t('jobsRunning', { count: others + 1 });
  const name = job.state === 'undoing' || job.undoes !== undefined ? t('undoing') : jobName(job);
  return t('progress', { name, done: job.done, total: job.total });
}
