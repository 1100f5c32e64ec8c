/** Encrypts a member before it creates or joins a team, on a computer that encrypts another team. */
import type { DataEncryption } from '../../../main/contract/index.ts';
import { CallError, type Client } from '../../client/client.ts';

const POLL_MS = 200;

interface Question {
  readonly newTeam: string;
  readonly encryption: DataEncryption;
  readonly onClose: () => void;
}

export class EncryptionChoice {
  readonly #client: Pick<Client, 'dataEncryption' | 'readInvite'>;
  /** Set while `EncryptionStep` shows its dialog. */
  question = $state.raw<Question | null>(null);

  constructor(client: Pick<Client, 'dataEncryption' | 'readInvite'>) {
    this.#client = client;
  }

  /** Resolves with false if the user cancels. @throws CallError if the invite is invalid or the conversion fails. */
  async ask(team: { readonly name: string } | { readonly invite: string }): Promise<boolean> {
    const encryption = await this.#client.dataEncryption({});
    if (encryption.needsChoice !== true) return true;
    const newTeam = 'name' in team ? team.name : (await this.#client.readInvite(team)).teamName;
    await new Promise<void>((onClose) => (this.question = { newTeam, encryption, onClose }));
    this.question = null;
    for (;;) {
      const { converting, error, needsChoice } = await this.#client.dataEncryption({});
      if (error !== null) throw new CallError(error.code, error.message, error);
      if (converting === null) return needsChoice !== true;
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
  }
}
