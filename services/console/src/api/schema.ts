/** Names for the types that are generated from docs/reference/openapi.json. */
import type { components } from '../../target/schema';

export type Schema<Name extends keyof components['schemas']> = components['schemas'][Name];

export type Agent = Schema<'AgentResource'>;
export type Job = Schema<'InferenceJobResource'>;
export type Spore = Schema<'SporeResource'>;
export type Resource = Agent | Job | Spore;
