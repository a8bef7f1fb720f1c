/**
 * Plans a whole application: its services, databases, volumes and variables. {@code Stages} runs
 * the packages detect, override, upgrade and check, each of which uses only those before it.
 */
package network.mandala.source.application;
