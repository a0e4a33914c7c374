package com.gomomento.valkey.operator.mover.volume;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.RandomAccessFile;

/**
 * Zeros between two commands, which a full disk has left. A server takes back a write that has fitted only in part, but after a rewrite
 * or a full sync it does not move back in its file. Once the disk has room, it repeats the write behind the zeros. No command is missing,
 * but no server loads such a file.
 *
 * <p>The server's idea of the file's size is too small from then on. So if the disk is full again, it takes back more than it has written.
 *
 * @param from the offset of the first zero
 * @param to the offset of the next command, where a sector begins
 */
record Hole(VolumeFile file, long from, long to) {

    private static final int SHORTEST_LINE = "#\r\n".length();

    /** Overwrites the zeros with annotations, which a server skips. Each ends with a sector, so a hole that is half filled is still a hole. */
    void fill() throws IOException {
        try (RandomAccessFile out = new RandomAccessFile(file.path().toFile(), "rw")) {
            if (to - from < SHORTEST_LINE) {
                // The next line takes the room: as a longer annotation, or with leading zeros in its number of words.
                out.seek(to);
                String line = out.read() == '#' ? "#".repeat((int) (to - from)) : "*" + "0".repeat((int) (to - from));
                out.seek(from);
                out.write(line.getBytes(US_ASCII));
            } else {
                out.seek(from);
                for (long at = from; at < to; at = out.getFilePointer()) {
                    long end = Math.ceilDiv(at + SHORTEST_LINE, CommandScan.SECTOR) * CommandScan.SECTOR;
                    out.write(("#" + " ".repeat((int) (end - at) - SHORTEST_LINE) + "\r\n").getBytes(US_ASCII));
                }
            }
            file.keepTime();
            out.getFD().sync();
        }
    }
}
