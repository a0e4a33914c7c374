package com.gomomento.valkey.operator.harness.scenario;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** One of the few scenarios that {@code ./dev test} runs. It must not need Valkey 9, which only conda-forge has. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("main")
public @interface MainScenario {}
