/** Runners: pools of pods that serve a model. */
package network.mandala.cli.runner;
