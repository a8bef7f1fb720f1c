/** A signed-in browser. The token goes into `Authorization: Bearer`. */
export interface Session {
  token: string;
  identityKey: string;
  provider: boolean;
}
