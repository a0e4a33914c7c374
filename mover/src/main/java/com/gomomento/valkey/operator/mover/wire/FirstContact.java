package com.gomomento.valkey.operator.mover.wire;

import com.gomomento.valkey.operator.mover.task.Sleep;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.time.Duration;
import javax.net.ssl.SSLException;

/**
 * Connects to a server whose NetworkPolicy may not know the mover's pod yet. Some network plugins refuse a new pod until they have
 * learned its address. Another attempt of the task would not help, because it runs in another new pod.
 */
public final class FirstContact {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int RETRIES = 10;

    private FirstContact() {}

    /** Like {@link Connection#open}, but tries a refused connection again for about ten seconds, and one that the server closes once more. */
    public static Connection open(Endpoint endpoint, Duration timeout) throws IOException {
        return open(endpoint, timeout, () -> Sleep.sleep(PAUSE));
    }

    static Connection open(Endpoint endpoint, Duration timeout, Runnable pause) throws IOException {
        for (int i = 0; i < RETRIES; i++) {
            try {
                return logIn(endpoint, timeout);
            } catch (ConnectException refused) {
                pause.run();
            }
        }
        return logIn(endpoint, timeout);
    }

    /**
     * Until its login, a connection belongs to the user default. The operator closes that user's connections when it takes a right or a
     * password away, as it does just while the mover of a restore waits for its own user.
     */
    private static Connection logIn(Endpoint endpoint, Duration timeout) throws IOException {
        try {
            return Connection.open(endpoint, timeout);
        } catch (IOException e) {
            Throwable cause = e instanceof SSLException ? e.getCause() : e;
            if (cause instanceof ConnectException
                    || !(cause instanceof SocketException || cause instanceof EOFException)) {
                throw e;
            }
            return Connection.open(endpoint, timeout);
        }
    }
}
