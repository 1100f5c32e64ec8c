/** The notation of a ring's history, such as `3 keys bd:Jd ad bc`: see `README.md`. */

export const DEVICES = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'] as const;
export const BUCKETS = ['keys', 'folder', 'majority'] as const;
/** Join, leave, forced leave, death, removal, a higher weight, and weight 0. A second `W` or `Z` undoes the first. */
export const KINDS = ['J', 'L', 'F', 'D', 'R', 'W', 'Z'] as const;

export interface RingEvent {
  readonly kind: (typeof KINDS)[number];
  readonly device: string;
}

export interface Day {
  readonly on: readonly string[];
  readonly event?: RingEvent;
}

export interface History {
  readonly founders: number;
  readonly bucket: (typeof BUCKETS)[number];
  readonly days: readonly Day[];
}

export function formatHistory({ founders, bucket, days }: History): string {
  const words = days.map(({ on, event }) => on.join('') + (event ? `:${event.kind}${event.device}` : ''));
  return [founders, bucket, ...words].join(' ');
}

/** @throws Error if the text is no history. */
export function parseHistory(text: string): History {
  const [founders = '', name, ...words] = text.split(' ');
  const bucket = BUCKETS.find((one) => one === name);
  if (!/^[2-6]$/.test(founders) || !bucket || !words.every((word) => /^[a-h]+(:[JLFDRWZ][a-h])?$/.test(word)))
    throw new Error(`'${text}' is not a history, such as '3 keys bd:Jd ad bc'`);
  const days = words.map((word): Day => {
    const [on = '', event = ''] = word.split(':');
    const kind = KINDS.find((one) => event.startsWith(one));
    return { on: on.split(''), ...(kind && { event: { kind, device: event.slice(1) } }) };
  });
  return { founders: Number(founders), bucket, days };
}
