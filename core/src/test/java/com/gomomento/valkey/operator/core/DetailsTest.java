package com.gomomento.valkey.operator.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.ConfigDetails;
import com.gomomento.valkey.operator.core.declare.DeclarationDetails;
import com.gomomento.valkey.operator.core.observe.ViewDetails;
import com.gomomento.valkey.operator.core.plan.StatusDetails;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objenesis.ObjenesisStd;

/** These classes list their fields in {@code copy} and in {@code all}. A field that one of them misses would be dropped without an error. */
class DetailsTest {

    @ParameterizedTest
    @ValueSource(classes = {ConfigDetails.class, DeclarationDetails.class, ViewDetails.class, StatusDetails.class})
    void eachFieldIsCopiedAndCompared(Class<?> details) throws ReflectiveOperationException {
        Class<?> type = Class.forName(details.getName() + "$Values");
        for (Field field : type.getDeclaredFields()) {
            Object plain = values(type);
            Object changed = values(type);
            field.setAccessible(true);
            field.set(changed, other(field, field.get(plain)));

            assertThat(field.get(call(changed, "copy"))).as("copy of " + field).isEqualTo(field.get(changed));
            assertThat(call(changed, "all")).as("all with " + field).isNotEqualTo(call(plain, "all"));
        }
    }

    /** Returns a value that differs from the default. */
    private static Object other(Field field, Object usual) {
        return switch (usual) {
            case Boolean flag -> !flag;
            case Optional<?> _ -> Optional.of("other");
            case List<?> _ -> List.of("other");
            case Long number -> number + 1;
            case Map<?, ?> _ -> Map.of("other", "other");
            default -> new ObjenesisStd().newInstance(field.getType());
        };
    }

    private static Object values(Class<?> type) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        return constructor.newInstance();
    }

    private static Object call(Object values, String name) throws ReflectiveOperationException {
        Method method = values.getClass().getDeclaredMethod(name);
        method.setAccessible(true);
        return method.invoke(values);
    }
}
