package com.gomomento.valkey.operator.harness.mover;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stands on loopback in front of an S3 server, and adds those rules of Amazon S3 that MinIO lacks. It is also a proxy, which leads every
 * tunnel to that server.
 */
final class AmazonFront implements AutoCloseable {
    /** Passes the request on, and closes the connection without the answer. */
    static final String LOSE_ANSWER = "lose";

    private final ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int onwardPort;
    private final Function<Request, Optional<String>> faults;
    private final List<String> requests = new CopyOnWriteArrayList<>();

    /** The first line and the headers of a request. */
    record Request(String head) {
        boolean is(String expression) {
            return Pattern.compile("^" + expression).matcher(head).find();
        }

        Optional<String> header(String name) {
            Matcher line = Pattern.compile("(?im)^" + name + ": (.*)$").matcher(head);
            return line.find() ? Optional.of(line.group(1)) : Optional.empty();
        }
    }

    /** Starts it. {@code faults} gives the status and the code of an error, such as {@code 503 SlowDown}, or {@link #LOSE_ANSWER}. */
    AmazonFront(int onwardPort, Function<Request, Optional<String>> faults) throws IOException {
        this.onwardPort = onwardPort;
        this.faults = faults;
        Thread.startVirtualThread(this::accept);
    }

    String endpoint() {
        return "http://127.0.0.1:" + listening.getLocalPort();
    }

    /** Returns the first lines of the requests so far. */
    List<String> requests() {
        return List.copyOf(requests);
    }

    /** An upload into a bucket with Object Lock needs a checksum. Source: the S3 API reference, PutObject and UploadPart. */
    private static Optional<String> brokenRule(Request request) {
        return answerIf(request.is("PUT ") && request.header("Content-MD5").isEmpty(), "400 InvalidRequest");
    }

    /** Returns an answer in place of the store's if the request is hit, and else lets it through. */
    static Optional<String> answerIf(boolean hit, String answer) {
        return hit ? Optional.of(answer) : Optional.empty();
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                Socket client = listening.accept();
                Thread.startVirtualThread(() -> serve(client));
            } catch (IOException e) {
                // It was closed.
            }
        }
    }

    private void serve(Socket client) {
        try (client;
                Socket onward = new Socket(InetAddress.getLoopbackAddress(), onwardPort)) {
            InputStream in = new BufferedInputStream(client.getInputStream());
            OutputStream out = client.getOutputStream();
            Request request = read(in);
            requests.add(request.head().lines().findFirst().orElseThrow());
            Optional<String> fault = brokenRule(request).or(() -> faults.apply(request));
            Optional<String> error = fault.filter(words -> !words.equals(LOSE_ANSWER));
            // Amazon refuses before the body if the request asks whether it may send one.
            boolean asks = request.header("Expect").isPresent();
            byte[] body = in.readNBytes(
                    asks && error.isPresent()
                            ? 0
                            : request.header("Content-Length")
                                    .map(Integer::parseInt)
                                    .orElse(0));
            if (error.isPresent()) {
                String document = "<Error><Code>" + error.get().substring(4) + "</Code><Message>no</Message></Error>";
                write(
                        out,
                        "HTTP/1.1 " + error.get() + "\r\nConnection: close\r\nContent-Length: " + document.length()
                                + "\r\n\r\n" + (request.is("HEAD ") ? "" : document));
            } else if (request.is("CONNECT ")) {
                write(out, "HTTP/1.1 200 OK\r\n\r\n");
                Thread.startVirtualThread(() -> pass(in, onward));
                onward.getInputStream().transferTo(out);
            } else {
                write(
                        onward.getOutputStream(),
                        request.head()
                                        .replaceFirst("(?im)^Connection: .*\r\n", "")
                                        .strip() + "\r\nConnection: close\r\n\r\n");
                onward.getOutputStream().write(body);
                onward.getInputStream().transferTo(fault.isPresent() ? OutputStream.nullOutputStream() : out);
            }
        } catch (IOException e) {
            // One side has gone, and the other is closed with it.
        }
    }

    private static Request read(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
            int next = in.read();
            if (next < 0) {
                throw new EOFException();
            }
            head.append((char) next);
        }
        return new Request(head.toString());
    }

    private static void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static void pass(InputStream in, Socket onward) {
        try (onward) {
            in.transferTo(onward.getOutputStream());
        } catch (IOException e) {
            // As above.
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }
}
