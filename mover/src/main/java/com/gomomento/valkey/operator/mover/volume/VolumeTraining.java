package com.gomomento.valkey.operator.mover.volume;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads and prepares a small volume while the image is built, so that the JVM's AOT cache has the classes that both commands need. */
public final class VolumeTraining {

    private VolumeTraining() {}

    /** Works in a new temporary folder, which it leaves behind. */
    public static void main(String[] arguments) throws IOException {
        run(Files.createTempDirectory("volume-"));
    }

    /** Throws if a command fails, because the cache would lack classes then. */
    static void run(Path dir) throws IOException {
        Path folder = Files.createDirectory(dir.resolve(VolumeDirectives.FOLDER));
        Files.writeString(
                folder.resolve(AofManifest.NAME),
                "file appendonly.aof.1.base.aof seq 1 type b\nfile appendonly.aof.1.incr.aof seq 1 type i\n");
        Files.writeString(folder.resolve("appendonly.aof.1.base.aof"), "");
        Files.writeString(folder.resolve("appendonly.aof.1.incr.aof"), "*2\r\n$3\r\nDEL\r\n$1\r\na\r\n*2\r");
        Files.writeString(dir.resolve("dump.rdb"), "");
        String id = "a".repeat(40);
        Files.writeString(
                dir.resolve(NodesFile.NAME),
                id + " :0@0,,shard-id=" + id + " myself,master - 0 0 1 connected 0-9 [10-<-" + "b".repeat(40)
                        + "]\nvars currentEpoch 1 lastVoteEpoch 0\n");

        Path result = dir.resolve("result");
        succeed("read", dir.toString(), result.toString());
        Reading reading = Reading.parse(Files.readString(result)).orElseThrow();
        Reading.Nodes nodes = reading.nodes().orElseThrow();
        Start start = new Start(
                "training",
                reading.stamp(),
                reading.writtenAt(),
                reading.tornBytes(),
                nodes.position(),
                nodes.currentEpoch(),
                nodes.openSlots(),
                SlotSet.ALL.minus(nodes.position().slots()));
        Path file = Files.writeString(dir.resolve("start"), start.text());
        Path users = Files.writeString(dir.resolve("users.acl"), "user default off\n");
        succeed(
                "prepare",
                dir.toString(),
                result.toString(),
                file.toString(),
                ClusterMode.CLUSTER.name(),
                users.toString(),
                dir.resolve("load.acl").toString());
    }

    private static void succeed(String... arguments) {
        if (VolumeMain.run(arguments) != 0) {
            throw new IllegalStateException("the training's " + arguments[0] + " has failed");
        }
    }
}
