package com.gomomento.valkey.operator.mover.volume;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.SyncPoint;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The volume program. If it fails, it ends with 1 and leaves a sentence for people in RESULT_FILE.
 *
 * <pre>
 * read    DATA_DIR RESULT_FILE                    leaves the text of a Reading in RESULT_FILE
 *         [SYNC_POINT]                            the text of the volume's SyncPoint, from which the growth is counted
 * prepare DATA_DIR RESULT_FILE START_FILE MODE    START_FILE has the text of a Start; MODE is CLUSTER or STANDALONE
 *         [USERS_FILE LOAD_USERS_FILE]            also writes the ACL file for the load, see {@link UsersForLoad}
 * </pre>
 */
public final class VolumeMain {

    /** Kubernetes keeps no more of a termination message. */
    static final int LONGEST_RESULT = 4096;

    private static final String USAGE =
            "the arguments must be 'read DATA_DIR RESULT_FILE [SYNC_POINT]' or 'prepare DATA_DIR RESULT_FILE START_FILE CLUSTER|STANDALONE [USERS_FILE LOAD_USERS_FILE]'";

    private VolumeMain() {}

    /** Runs a command, and ends the process. */
    public static void main(String[] arguments) {
        // Unlike System.exit, this loads no logging classes.
        Runtime.getRuntime().halt(run(arguments));
    }

    /** Runs a command, and returns the exit code. */
    public static int run(String... arguments) {
        String result;
        int code = 1;
        try {
            result = command(arguments);
            code = 0;
        } catch (VolumeRefusal e) {
            result = String.valueOf(e.getMessage());
        } catch (IOException e) {
            result = sentence(e);
        } catch (RuntimeException e) {
            result = "the volume program has a bug, please report it: " + e;
        }
        if (code != 0) {
            System.err.println(result);
        }
        if (arguments.length > 2) {
            try (OutputStream file = new FileOutputStream(arguments[2])) {
                file.write(result.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                System.err.println("the result can't be written: " + e.getMessage());
                return 1;
            }
        }
        return code;
    }

    private static String command(String[] arguments) throws IOException, VolumeRefusal {
        if ((arguments.length == 3 || arguments.length == 4) && arguments[0].equals("read")) {
            Optional<SyncPoint> point = SyncPoint.parse(arguments.length == 4 ? arguments[3] : "");
            String text = new Contents(Path.of(arguments[1]))
                    .read(point.map(SyncPoint::primary))
                    .text();
            if (text.getBytes(StandardCharsets.UTF_8).length > LONGEST_RESULT) {
                // To leave some out would lose the keys that have moved.
                throw new VolumeRefusal(
                        "the volume's nodes.conf has too many open slots to report, so start from another volume or a backup");
            }
            return text;
        }
        if ((arguments.length == 5 || arguments.length == 7) && arguments[0].equals("prepare")) {
            ClusterMode mode = mode(arguments[4]);
            Optional<Start> start = Start.parse(Files.readString(Path.of(arguments[3])));
            if (start.isEmpty()) {
                throw new VolumeRefusal("the pod's annotation " + Start.ANNOTATION
                        + " can't be read, so let nothing but the operator set it");
            }
            if (arguments.length == 7) {
                boolean closed = start.get().closed();
                UsersForLoad.write(Path.of(arguments[5]), Path.of(arguments[6]), closed);
            }
            Preparation.run(Path.of(arguments[1]), start.get(), mode);
            return "";
        }
        throw new VolumeRefusal(USAGE);
    }

    private static ClusterMode mode(String name) throws VolumeRefusal {
        for (ClusterMode mode : ClusterMode.values()) {
            if (mode.name().equals(name)) {
                return mode;
            }
        }
        throw new VolumeRefusal(USAGE);
    }

    /** Explains an error to the user. Java does not expose errno, so this matches the messages of the C library. */
    static String sentence(IOException failure) {
        String message = String.valueOf(failure.getMessage());
        if (message.contains("No space left on device") || message.contains("quota exceeded")) {
            return "the volume is full even without its temporary files, so raise spec.storage.size";
        }
        if (failure instanceof AccessDeniedException || message.contains("Permission denied")) {
            return "the pod's user may not use " + message
                    + ", so check that the volume's driver applies the pod's fsGroup";
        }
        if (failure instanceof NoSuchFileException) {
            return message + " does not exist, so check the pod's mounts";
        }
        return "the volume can't be used (" + message + "), so check its disk";
    }
}
