package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.model.Reach;
import java.util.Objects;
import java.util.Optional;

/** Further fields of a ValkeyCluster. Begin with {@link #NONE}, and add what is known. Immutable. */
public final class DeclarationDetails {
    /** Nothing further. */
    public static final DeclarationDetails NONE =
            new DeclarationDetails(Reach.DEFAULT, Optional.empty(), Optional.empty());

    private final Reach reach;
    private final Optional<BackupSpec> backup;
    private final Optional<Bootstrap> bootstrap;

    private DeclarationDetails(Reach reach, Optional<BackupSpec> backup, Optional<Bootstrap> bootstrap) {
        this.reach = reach;
        this.backup = backup;
        this.bootstrap = bootstrap;
    }

    /** Returns {@code spec.mode}, {@code spec.service} and {@code spec.external}. */
    public Reach reach() {
        return reach;
    }

    /** Returns a copy with another {@link #reach}. */
    public DeclarationDetails withReach(Reach other) {
        return new DeclarationDetails(other, backup, bootstrap);
    }

    /** Returns {@code spec.backup}. */
    public Optional<BackupSpec> backup() {
        return backup;
    }

    /** Returns a copy with another {@link #backup}. */
    public DeclarationDetails withBackup(Optional<BackupSpec> other) {
        return new DeclarationDetails(reach, other, bootstrap);
    }

    /** Returns {@code spec.bootstrap}. */
    public Optional<Bootstrap> bootstrap() {
        return bootstrap;
    }

    /** Returns a copy with another {@link #bootstrap}. */
    public DeclarationDetails withBootstrap(Optional<Bootstrap> other) {
        return new DeclarationDetails(reach, backup, other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DeclarationDetails that
                && reach.equals(that.reach)
                && backup.equals(that.backup)
                && bootstrap.equals(that.bootstrap);
    }

    @Override
    public int hashCode() {
        return Objects.hash(reach, backup, bootstrap);
    }

    @Override
    public String toString() {
        return "DeclarationDetails[reach=" + reach + ", backup=" + backup + ", bootstrap=" + bootstrap + "]";
    }
}
