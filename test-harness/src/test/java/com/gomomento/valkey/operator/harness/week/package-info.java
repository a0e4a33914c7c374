/**
 * The generator of production weeks, which {@code ./dev test soak} runs. A seed draws a {@link Week}: four clusters that each go through an
 * {@link Operation} and a {@link Fault} a day. {@link WeekRun} plays it on the real Kubernetes.
 *
 * <p>No case is written for a known bug here. {@link Ledger} and {@link Checks} know only what the manual promises.
 */
package com.gomomento.valkey.operator.harness.week;
