package com.gomomento.valkey.operator.mover.rdb;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Copies a stream. Redis 8 adds two things that Valkey lacks. Its memory of idempotent producers is left out. Entries that {@code XNACK}
 * has released are pending without a consumer, so they get one: they stay pending, and {@code XAUTOCLAIM} finds them at once.
 */
record Streams(Input in, Payload payload) {

    static final byte[] CONSUMER_OF_RELEASED = "released-by-xnack".getBytes(StandardCharsets.US_ASCII);
    static final int ID_BYTES = 16;
    private static final int MILLIS_BYTES = 8;

    /** Copies what follows the last node, and returns the bytes of the pending entries. */
    long copyEnd(int type) throws IOException {
        long content = 0;
        // The length and the last id; later also the first id, the highest deleted id and the number of added entries.
        in.skipNumbers(type == Types.STREAM ? 3 : 8);
        for (long groups = in.length(); groups > 0; groups--) {
            in.skipString();
            in.skipNumbers(type == Types.STREAM ? 2 : 3);
            for (long pending = in.length(); pending > 0; pending--) {
                in.skip(ID_BYTES + MILLIS_BYTES);
                in.number();
                content += ID_BYTES + MILLIS_BYTES;
            }
            if (type == Types.REDIS_STREAM_5) {
                consumersAndReleased();
            } else {
                for (long consumers = in.length(); consumers > 0; consumers--) {
                    in.skipString();
                    consumerAfterName(type);
                }
            }
        }
        if (type >= Types.REDIS_STREAM_4) {
            in.stopCopying();
            skipProducers(in);
        }
        return content;
    }

    static int consumerTimesBytes(int type) {
        return type >= Types.STREAM_3 ? 2 * MILLIS_BYTES : MILLIS_BYTES;
    }

    private void consumerAfterName(int type) throws IOException {
        in.skip(consumerTimesBytes(type));
        in.skip(in.length() * ID_BYTES);
    }

    private void consumersAndReleased() throws IOException {
        in.stopCopying();
        long consumers = in.length();
        if (consumers >= Integer.MAX_VALUE) {
            throw in.damaged("an impossible number of consumers");
        }
        long countAt = payload.size();
        payload.addLength((int) consumers);
        in.startCopying();
        boolean taken = false;
        for (long i = 0; i < consumers; i++) {
            taken |= Arrays.equals(in.string(), CONSUMER_OF_RELEASED);
            consumerAfterName(Types.REDIS_STREAM_5);
        }
        in.stopCopying();
        long released = in.length();
        if (released >= Integer.MAX_VALUE) {
            throw in.damaged("an impossible number of released entries");
        }
        if (released > 0) {
            if (taken) {
                throw RdbException.unsupported(
                        "entries released by XNACK and a consumer named " + Quoting.quote(CONSUMER_OF_RELEASED));
            }
            payload.changeLength(countAt, (int) consumers + 1);
            payload.addString(CONSUMER_OF_RELEASED);
            payload.addMillis(0); // last seen
            payload.addMillis(-1); // never active
            payload.addLength((int) released);
        }
        in.startCopying();
        in.skip(released * ID_BYTES);
    }

    static void skipProducers(Input in) throws IOException {
        in.skipNumbers(2); // how long and how many ids are remembered
        for (long producers = in.length(); producers > 0; producers--) {
            in.skipString();
            for (long ids = in.length(); ids > 0; ids--) {
                in.skipString();
                in.skipNumbers(2);
            }
        }
        in.skipNumbers(2); // statistics
    }
}
