/** Inference jobs: prompts that wait in a fair queue, and end with a signed receipt. */
package network.mandala.cli.job;
