import type { Api } from '../../../main/contract/index.ts';

/** An import into a bucket with a rule of expiry waits until a preview has shown the rule. */
export async function hasExpiry(api: Pick<Api, 'localExpiry'>, bucket: string): Promise<boolean> {
  const { field, afterS } = await api.localExpiry({ bucket });
  return (field ?? afterS) !== undefined;
}
