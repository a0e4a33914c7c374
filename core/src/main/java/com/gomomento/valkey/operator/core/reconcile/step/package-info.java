/**
 * What every part of a step needs: its targets, its journal, the gate for changes, and the execution of a plan. This is no API.
 */
package com.gomomento.valkey.operator.core.reconcile.step;
