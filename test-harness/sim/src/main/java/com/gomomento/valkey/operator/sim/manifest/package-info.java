/** Reads users' YAML into the simulated API server. This package is not API. */
package com.gomomento.valkey.operator.sim.manifest;
