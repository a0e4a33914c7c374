package com.gomomento.valkey.operator.logging;

/**
 * Runs work inside a span. Every line logged on the same thread then shows the span, and the filter's span directives
 * apply.
 *
 * <p>The span ends when the call returns or throws, because its scope is a {@link ScopedValue}. New threads don't
 * inherit it, except those forked in a structured task scope. For others, pass on {@link #current()} and open it there
 * with {@link SpanContext#run}, {@link SpanContext#call} or {@link SpanContext#wrap}.
 */
public final class Spans {

    static final ScopedValue<SpanContext> CURRENT = ScopedValue.newInstance();

    private Spans() {}

    /** Runs {@code work} inside {@code span}. Spans that are already open stay open around it. */
    public static void in(Span span, Runnable work) {
        current().child(span).run(work);
    }

    /** Like {@link #in}, for work that returns a result or throws a checked exception. */
    public static <R, X extends Throwable> R call(Span span, ScopedValue.CallableOp<? extends R, X> work) throws X {
        return current().child(span).call(work);
    }

    /** The spans that are open on this thread. They can be passed to another thread. */
    public static SpanContext current() {
        return CURRENT.orElse(SpanContext.NONE);
    }
}
