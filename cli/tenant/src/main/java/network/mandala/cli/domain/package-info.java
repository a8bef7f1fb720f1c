/** {@code mandala domains}: custom host names of agents and frontends. */
package network.mandala.cli.domain;
