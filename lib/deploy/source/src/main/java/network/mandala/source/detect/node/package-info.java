/** Programs that npm, yarn, pnpm, Bun or Deno install, and the sites that they build. */
package network.mandala.source.detect.node;
