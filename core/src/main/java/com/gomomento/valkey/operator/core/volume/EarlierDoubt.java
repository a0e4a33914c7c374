package com.gomomento.valkey.operator.core.volume;

import com.gomomento.valkey.operator.core.model.Check;

/** The notes with which earlier releases kept a volume until it was read. No release writes them any more, but claims may still have them. */
public final class EarlierDoubt {

    /** It begins with the server's last known role, and the second up to which the cluster has its writes. */
    public static final String ANNOTATION = "valkey.gomomento.com/doubt";

    /** Has any value once the doubt was cleared up. */
    public static final String CLEARED = "valkey.gomomento.com/clean-end";

    private EarlierDoubt() {}

    /** True if an earlier release would keep a volume until it has been read. */
    public static boolean isOpen(Volume volume) {
        return VolumeNotes.has(volume, ANNOTATION) && !VolumeNotes.has(volume, CLEARED);
    }

    /**
     * True if the files show a promotion that the note lacks, or later writes of a server that may have led.
     *
     * @param led true if the server has ended as a primary
     */
    public static boolean isConfirmed(Volume volume, Reading files, boolean led) {
        String[] words = VolumeNotes.text(volume, ANNOTATION).split(" ", -1);
        boolean later = words.length < 2
                || !Check.isDigits(words[1], 15)
                || files.writtenAt().getEpochSecond() > Long.parseLong(words[1]) + 1;
        return led ? later || !words[0].equals("primary") : later && !words[0].equals("replica");
    }
}
