package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import java.util.Objects;
import java.util.Optional;

/** The volume of a new member, and how its server loads it. Begin with {@link #NONE}, and add what is known. Immutable. */
public final class MemberDetails {

    /** The details of a member without a volume. */
    public static final MemberDetails NONE = new MemberDetails(Optional.empty(), false, Optional.empty());

    private final Optional<MemberVolume> volume;

    private final boolean partialLoad;

    private final Optional<Fingerprint> unwritable;

    private MemberDetails(Optional<MemberVolume> volume, boolean partialLoad, Optional<Fingerprint> unwritable) {
        this.unwritable = unwritable;
        this.volume = volume;
        this.partialLoad = partialLoad;
    }

    /** Returns its volume; empty if its files are lost with its pod. */
    public Optional<MemberVolume> volume() {
        return volume;
    }

    /** Returns a copy with another {@link #volume}. */
    public MemberDetails withVolume(Optional<MemberVolume> other) {
        return new MemberDetails(other, partialLoad, unwritable);
    }

    /** True if its server may skip the commands of an old volume that fail, because the user has accepted that. */
    boolean partialLoad() {
        return partialLoad;
    }

    /** Returns a copy whose server may skip the commands of an old volume that fail. */
    MemberDetails withPartialLoad() {
        return new MemberDetails(volume, true, unwritable);
    }

    /** Returns the value of {@link Markers#REPLACES_UNWRITABLE}, if the pod gets that annotation. */
    Optional<Fingerprint> unwritable() {
        return unwritable;
    }

    /** Returns a copy with another {@link #unwritable}. */
    public MemberDetails withUnwritable(Optional<Fingerprint> other) {
        return new MemberDetails(volume, partialLoad, other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof MemberDetails that
                && volume.equals(that.volume)
                && partialLoad == that.partialLoad
                && unwritable.equals(that.unwritable);
    }

    @Override
    public int hashCode() {
        return Objects.hash(volume, partialLoad, unwritable);
    }

    @Override
    public String toString() {
        return "MemberDetails[volume=" + volume + (partialLoad ? ", partialLoad" : "")
                + unwritable.map(images -> ", unwritable=" + images.hex()).orElse("") + "]";
    }
}
