/**
 * Plans a whole application: its services, databases, volumes and variables. {@code Stages} lists
 * the steps of the packages detect, override, upgrade and check.
 */
package network.mandala.source.application;
