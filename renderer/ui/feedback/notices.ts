/** Toasts. They disappear by themselves, so show anything important on its screen instead. */
import { toast } from 'svelte-sonner';
import { writeSource } from '../platform/clipboard-source.ts';

export interface Notice {
  readonly tone: 'success' | 'error' | 'info';
  readonly text: string;
}

export interface NoticeAction {
  readonly label: string;
  readonly onClick: () => void;
  /** The toast stays until the user closes it. */
  readonly isLasting?: boolean;
}

const latestOfTopic = new Map<string, string | number>();

/** @param topic The toast replaces the previous one with this topic. */
export function notify(kind: Notice['tone'], message: string, action?: NoticeAction, topic?: string): void {
  const previous = topic === undefined ? undefined : latestOfTopic.get(topic);
  if (previous !== undefined) toast.dismiss(previous);
  const options = action === undefined ? {} : { action, duration: action.isLasting === true ? Infinity : 8_000 };
  const id = toast[kind](message, options);
  if (topic !== undefined) latestOfTopic.set(topic, id);
}

/** Writes text to the clipboard, and shows one of two messages. */
export function copyAndNotify(text: string, copied: string, failed: string): Promise<void> {
  return notifyOfCopy(() => navigator.clipboard.writeText(text), copied, failed);
}

/** Like `copyAndNotify`, for a link or a note's text, whose escapes are already in place. */
export function copySourceAndNotify(text: string, copied: string, failed: string): Promise<void> {
  return notifyOfCopy(() => writeSource(text), copied, failed);
}

async function notifyOfCopy(copy: () => Promise<void>, copied: string, failed: string): Promise<void> {
  try {
    await copy();
    notify('success', copied);
  } catch {
    notify('error', failed);
  }
}
