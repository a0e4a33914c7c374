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
record Hole(Part part, long from, long to) {

    private static final int SHORTEST_LINE = "#\r\n".length();

    /** Overwrites the zeros with annotations, which a server skips. Each ends with a sector, so a hole that is half filled is still a hole. */
    void fill() throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(part.path().toFile(), "rw")) {
            if (to - from < SHORTEST_LINE) {
                // The next line takes the room: as a longer annotation, or with leading zeros in its number of words.
                file.seek(to);
                String line = file.read() == '#' ? "#".repeat((int) (to - from)) : "*" + "0".repeat((int) (to - from));
                file.seek(from);
                file.write(line.getBytes(US_ASCII));
            } else {
                file.seek(from);
                for (long at = from; at < to; at = file.getFilePointer()) {
                    long end = Math.ceilDiv(at + SHORTEST_LINE, CommandScan.SECTOR) * CommandScan.SECTOR;
                    file.write(("#" + " ".repeat((int) (end - at) - SHORTEST_LINE) + "\r\n").getBytes(US_ASCII));
                }
            }
            part.keepTime();
            file.getFD().sync();
        }
    }
}
