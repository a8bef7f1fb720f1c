/** The choices of a role, for members and tokens. */
export const CALLER = ['caller', 'Caller: only calls the agents of this project'] as const;
export const VIEWER = ['viewer', 'Viewer: opens agents, and reads all but values of variables'] as const;
export const DEPLOYER = ['deployer', 'Deployer: pushes, and changes agents'] as const;
export const ADMIN = ['admin', 'Admin: all but owners and deleting the project'] as const;
export const OWNER = ['owner', 'Owner: everything'] as const;
