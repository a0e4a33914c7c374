package com.gomomento.valkey.operator.harness.scenario;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.params.provider.MethodSource;

/** Gives a parameterized scenario each version of Valkey of which the nodes have an image. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@MethodSource("com.gomomento.valkey.operator.harness.scenario.Scenario#serverVersions")
public @interface EachServerVersion {}
