import { printable, shortKey } from '../format';

/** What a token and an API key have in common. */
export interface Credential {
  createdBy?: string;
  /** With what it ends: `project`, a member's identity key, or `token:ID`. */
  parent?: string;
}

/** An identity key, `token:ID` or a kubeconfig's user, as the person with the key `me` reads it. */
export function actorName(actor: string, me?: string): string {
  return actor === me ? 'you' : printable(shortKey(actor.replace(/^token:/, 'token ')));
}

export function maker({ createdBy, parent = 'project' }: Credential, me?: string): string {
  const name = createdBy ? actorName(createdBy, me) : 'the project';
  return parent === 'project' || parent === createdBy ? name : `${name}, adopted by ${actorName(parent, me)}`;
}

/** Whether it could end because of somebody else. */
export const dependsOnOther = ({ parent = 'project' }: Credential, me?: string): boolean => parent !== 'project' && parent !== me;
