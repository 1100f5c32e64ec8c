/**
 * A step, and its line of text: `12 ben move t3 shop/Drill.json`. The number stays when other steps are dropped, and
 * names what the step makes. `crash=4` kills the device at the fourth write of the step's job; after `crash-alone=4`
 * it also restarts without a network. A `+` in an argument stands for a space.
 */
export interface Step {
  readonly number: number;
  readonly device: string;
  readonly operation: string;
  readonly args: readonly string[];
  readonly crash?: { readonly afterWrites: number; readonly isAlone: boolean } | undefined;
}

export function formatStep({ number, device, operation, args, crash }: Step): string {
  const fault = crash === undefined ? [] : [`crash${crash.isAlone ? '-alone' : ''}=${crash.afterWrites}`];
  return [number, device, operation, ...args.map((arg) => arg.replaceAll(' ', '+')), ...fault].join(' ');
}

/** Steps are separated by line ends or semicolons. */
export function parseSteps(text: string): Step[] {
  return text
    .trim()
    .split(/\s*[\n;]\s*/)
    .map((line) => {
      const [, words = '', alone, writes] = /^(.*?)(?: crash(-alone)?=(\d+))?$/.exec(line)!;
      const [number, device = '', operation = '', ...args] = words.split(' ').map((word) => word.replaceAll('+', ' '));
      const crash = writes === undefined ? undefined : { afterWrites: Number(writes), isAlone: alone !== undefined };
      return { number: Number(number), device, operation, args, crash };
    });
}
