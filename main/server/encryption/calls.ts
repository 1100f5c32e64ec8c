/** Calls that encrypt and decrypt this device's data folder. */
import * as v from 'valibot';
import { defineCalls } from '../../base/engine/call.ts';
import { noParams, optional } from '../../base/formats/schemas.ts';
import type { DataEncryption } from '../../contract/index.ts';
import type { EncryptionSwitch } from './switch.ts';

export interface EncryptionHost {
  readonly encryption: Pick<EncryptionSwitch, 'state' | 'set'>;
}

/** Each step has its own message, because Valibot's default messages quote the input. */
const words = v.pipe(v.string('a text'), v.maxLength(1_000, 'twelve words'));

export const ENCRYPTION_CALLS = defineCalls<EncryptionHost>()({
  dataEncryption: {
    needs: 'reader',
    params: noParams,
    http: {
      method: 'GET',
      path: '/v1/data-encryption',
      summary: 'Show whether the data folder is encrypted',
      body: withoutPhrases,
    },
    handle: (host) => host.encryption.state(),
  },
  setDataEncryption: {
    needs: 'reader',
    params: v.strictObject({ enabled: v.boolean(), words: optional(words) }),
    http: {
      method: 'PUT',
      path: '/v1/data-encryption',
      summary: 'Encrypt or decrypt the data folder',
      body: withoutPhrases,
    },
    handle: (host, choice) => host.encryption.set(choice),
  },
});

function withoutPhrases(state: DataEncryption): unknown {
  const { error, obstacle } = state;
  return {
    ...state,
    error: error && { ...error, phrase: undefined },
    obstacle: obstacle && { ...obstacle, error: { ...obstacle.error, phrase: undefined } },
  };
}
