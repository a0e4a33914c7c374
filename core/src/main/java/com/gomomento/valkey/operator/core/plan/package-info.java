/**
 * The API of the planner, which is {@link com.gomomento.valkey.operator.core.plan.Planner} with its inputs and results. A plan is a
 * function of its arguments. The planner uses no clock, randomness, port or logger.
 *
 * <p>The packages below this one are internal, and docs/dev/ARCHITECTURE.md lists them. Their rules read a {@code situation.Situation}
 * and write a {@code rule.Draft}. Code outside of the planner uses only this package.
 */
package com.gomomento.valkey.operator.core.plan;
