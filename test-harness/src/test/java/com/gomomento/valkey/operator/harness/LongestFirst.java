package com.gomomento.valkey.operator.harness;

import static java.util.stream.Collectors.toMap;

import java.util.Comparator;
import java.util.Map;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/** Starts the longest classes first, so that none runs alone at the end. A class that was never measured may be long, too. */
public final class LongestFirst implements ClassOrderer {

    @Override
    public void orderClasses(ClassOrdererContext context) {
        Map<String, Integer> seconds = Share.all().stream().collect(toMap(Share::test, Share::seconds));
        Comparator<ClassDescriptor> byTime = Comparator.comparingInt(
                test -> -seconds.getOrDefault(test.getTestClass().getSimpleName(), Integer.MAX_VALUE));
        context.getClassDescriptors().sort(byTime.thenComparing(ClassDescriptor::getDisplayName));
    }
}
