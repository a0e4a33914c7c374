package com.gomomento.valkey.operator.logging;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The spans that are open at some point, from the outermost to the innermost. Immutable, so it can be passed to other
 * threads.
 *
 * <p>For a filter, it decides which spans are shown and which events they let through. This and the JSON text are
 * computed when first needed and then kept. One reconcile logs many lines in one span, and most spans log none.
 */
public final class SpanContext {

    /** No open spans. */
    public static final SpanContext NONE = new SpanContext();

    private final SpanContext parent;
    private final List<Span> spans;
    private volatile View view = View.UNRESOLVED;

    private SpanContext() {
        this.parent = this;
        this.spans = List.of();
    }

    private SpanContext(SpanContext parent, Span span) {
        List<Span> path = new ArrayList<>(parent.spans);
        path.add(span);
        this.parent = parent;
        this.spans = List.copyOf(path);
    }

    /** The spans, outermost first. */
    public List<Span> spans() {
        return spans;
    }

    /** Runs {@code work} with only these spans open. Those of the calling thread don't apply. */
    public void run(Runnable work) {
        ScopedValue.where(Spans.CURRENT, this).run(work);
    }

    /** Like {@link #run}, for work that returns a result or throws a checked exception. */
    public <R, X extends Throwable> R call(ScopedValue.CallableOp<? extends R, X> work) throws X {
        return ScopedValue.where(Spans.CURRENT, this).call(work);
    }

    /** Wraps {@code work} so that it opens these spans wherever it runs. Use it for executors and new threads. */
    public Runnable wrap(Runnable work) {
        return () -> run(work);
    }

    SpanContext child(Span span) {
        return new SpanContext(this, span);
    }

    /** These spans as {@code filter} shows them. */
    View view(RustLogFilter filter) {
        View known = view;
        if (known.filter == filter) {
            return known;
        }
        View resolved = resolve(filter);
        view = resolved;
        return resolved;
    }

    private View resolve(RustLogFilter filter) {
        if (spans.isEmpty()) {
            return new View(filter, LevelFilter.OFF, List.of());
        }
        View outer = parent.view(filter);
        Span leaf = spans.getLast();
        Optional<LevelFilter> opens = filter.judge(leaf, outer.opened());
        if (opens.isEmpty()) {
            return outer;
        }
        List<Span> shown = new ArrayList<>(outer.shown);
        shown.add(leaf);
        return new View(filter, outer.opened.max(opens.get()), List.copyOf(shown));
    }

    /** The result of applying one filter to these spans. */
    static final class View {
        static final View UNRESOLVED = new View(RustLogFilter.NOTHING, LevelFilter.OFF, List.of());

        private final RustLogFilter filter;
        private final LevelFilter opened;
        private final List<Span> shown;
        private volatile List<String> json = List.of();

        private View(RustLogFilter filter, LevelFilter opened, List<Span> shown) {
            this.filter = filter;
            this.opened = opened;
            this.shown = shown;
        }

        /** The level up to which these spans let events pass, whatever their target. */
        LevelFilter opened() {
            return opened;
        }

        /** The JSON of each span that is shown, the outermost first. It is made once, for all lines in these spans. */
        List<String> json() {
            if (json.size() != shown.size()) {
                json = shown.stream().map(SpanJson::of).toList();
            }
            return json;
        }
    }
}
