package example.embedding;

import com.gomomento.valkey.operator.logging.LogSetup;
import com.gomomento.valkey.operator.logging.Span;
import com.gomomento.valkey.operator.logging.Spans;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Writes JSON lines in the operator's format. */
public final class Logging {
    private Logging() {}

    public static void main(String[] args) {
        LogSetup.install("warn,example::embedding=info", System.out, System.err);
        Logger log = LoggerFactory.getLogger(Logging.class);
        Span request = Span.of(Level.INFO, log.getName(), "request").with("order", 42);
        Spans.in(request, () -> log.atInfo().addKeyValue("items", 3).log("order stored"));
    }
}
