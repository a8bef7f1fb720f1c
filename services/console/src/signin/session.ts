/** A signed-in browser. The token goes into `Authorization: Bearer`. */
export interface Session {
  token: string;
  identityKey: string;
  provider: boolean;
}

/** Each renewal of a sign-in gives it a new token, with the same part before the dot. */
export const isSameSignIn = (one: Session, other: Session): boolean => one.token.split('.')[0] === other.token.split('.')[0];
