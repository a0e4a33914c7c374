package com.gomomento.valkey.operator.mover.wire;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.access.Trust;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.valkey.tls.TlsSockets;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.util.Optional;

/** A way to encrypt a connection and to check who is at its other end. */
@FunctionalInterface
public interface Tls {
    /** Returns the encrypted socket after the handshake. */
    Socket secure(Socket plain) throws IOException;

    /** Returns the checks that the operator makes of its own servers. Each handshake reads the files, since they may be renewed. */
    static Tls ofCluster(Cluster.Tls files) {
        return plain -> {
            String authorities = Files.readString(files.caFile());
            Optional<TlsFiles> own =
                    files.certFile().isPresent() && files.keyFile().isPresent()
                            ? Optional.of(new TlsFiles(
                                    Files.readString(files.certFile().get()),
                                    Files.readString(files.keyFile().get()),
                                    authorities))
                            : Optional.empty();
            return TlsSockets.secure(plain, new Trust(files.serverName(), authorities, own));
        };
    }
}
