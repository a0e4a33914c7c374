/**
 * The state machines of a cluster and of a node. Each has one pure function that gives the state, and a table of its transitions.
 * docs/dev/STATES.md is made from the tables.
 */
package com.gomomento.valkey.operator.core.state;
