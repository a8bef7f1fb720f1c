/**
 * Host names: which ones an agent claims, which are verified and routed, and their certificates.
 */
package network.mandala.operator.agent.decide.domain;
