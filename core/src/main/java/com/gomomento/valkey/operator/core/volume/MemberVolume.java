package com.gomomento.valkey.operator.core.volume;

import java.util.Optional;

/** The volume that a new member's server keeps its files on. */
public sealed interface MemberVolume {

    /** Returns the setting with which the server starts. */
    Storage.Fsync fsync();

    /**
     * A new volume. It is created after the ValkeyNode and before the pod, unless that pod exists. It has the name {@link Volume#nameOf},
     * the labels of the member's shard, and the annotations that {@link VolumeNotes#ofNew} returns for its storage.
     *
     * @param owned true if Kubernetes is to delete it with the cluster
     * @param unwritten the claim of an earlier try, which may be used in place of a new one. It first gets the annotations
     *     {@link VolumeNotes#ofNextTry}, unless it has changed. So only one member takes it.
     */
    record Empty(Storage storage, boolean owned, Optional<Volume> unwritten) implements MemberVolume {

        @Override
        public Storage.Fsync fsync() {
            return storage.fsync();
        }
    }

    /** The volume of an earlier member. An init container prepares it for the server. */
    record Old(Start start, Storage.Fsync fsync) implements MemberVolume {}
}
