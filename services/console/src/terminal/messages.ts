/** Between the console and the frame that draws the terminal. Only the frame's page allows the inline styles that xterm needs. */

export type FromFrame = { input: string } | { columns: number; rows: number };

export type ToFrame = Uint8Array;
