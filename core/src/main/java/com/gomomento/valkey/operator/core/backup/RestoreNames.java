package com.gomomento.valkey.operator.core.backup;

/** What a restore can name: a backup, the newest backup, or a {@link JournalTime}. */
public final class RestoreNames {

    private RestoreNames() {}

    /** True if only a mover can tell which data the name means. Its report then has the exact name. */
    public static boolean isLeftToMover(String name) {
        return name.equals(Bootstrap.FromStore.NEWEST)
                || JournalTime.named(name).filter(time -> !time.exact()).isPresent();
    }

    /** Returns how messages call it, such as {@code backup nightly}. */
    public static String words(String name) {
        return JournalTime.named(name)
                .map(named -> named.time().map(time -> "the data of " + time).orElse("the latest data of the journal"))
                .orElse("backup " + name);
    }
}
