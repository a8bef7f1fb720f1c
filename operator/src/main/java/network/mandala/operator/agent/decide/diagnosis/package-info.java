/** Explains why a release does not run, from pod status, quotas, probe failures and logs. */
package network.mandala.operator.agent.decide.diagnosis;
