/** Files of models, on their way into a project's registry. */
package network.mandala.cli.model;
