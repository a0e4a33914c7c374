package com.gomomento.valkey.operator.mover.wire;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.access.Trust;
import com.gomomento.valkey.operator.valkey.tls.TlsSockets;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A way to encrypt a connection and to check who is at its other end. */
@FunctionalInterface
public interface Tls {
    /** Returns the encrypted socket after the handshake. {@code host} is the name or address that was dialled. */
    Socket secure(Socket plain, String host) throws IOException;

    /** Returns the checks that the operator makes of its own servers. Each handshake reads the files, since they may be renewed. */
    static Tls ofCluster(String serverName, Path caFile, Optional<Path> certFile, Optional<Path> keyFile) {
        return (plain, host) -> {
            String authorities = Files.readString(caFile);
            Optional<TlsFiles> own = certFile.isPresent() && keyFile.isPresent()
                    ? Optional.of(new TlsFiles(
                            Files.readString(certFile.get()), Files.readString(keyFile.get()), authorities))
                    : Optional.empty();
            return TlsSockets.secure(plain, new Trust(serverName, authorities, own));
        };
    }
}
