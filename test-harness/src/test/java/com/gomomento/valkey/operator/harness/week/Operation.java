package com.gomomento.valkey.operator.harness.week;

/** What a user does on one day. Most operations only lead to another {@link Shape}; {@link Tenant} does the rest. */
enum Operation {
    ADD_SHARD,
    REMOVE_SHARD,
    ADD_REPLICA,
    REMOVE_REPLICA,
    /** Changes a directive that servers take at run time. */
    SET_DIRECTIVE,
    /** Changes a directive that needs new pods. */
    ROLL,
    UPGRADE_VALKEY,
    RESIZE,
    CHANGE_ZONES,
    CHANGE_USERS,
    ROTATE_CREDENTIALS,
    RENEW_CERTIFICATE,
    SWITCH_OUTSIDE,
    SWITCH_VOLUMES,
    /** Enlarges the volumes, and changes {@code fsync}. */
    CHANGE_STORAGE,
    TAKE_BACKUP,
    /** Deletes the cluster, and goes on with a new one from the last backup. */
    RESTORE,
    /** Takes a backup, deletes all keys by mistake, and restores the backup into the running cluster. */
    RESTORE_IN_PLACE,
    /** Goes on with a new cluster that imports the old one. */
    IMPORT,
    /** Deletes the cluster, and applies the same manifest again. */
    RECREATE,
    /** Mistypes {@code configRef} in an edit that also gives up volumes, replicas and backups. */
    WRONG_EDIT,
    /** Deletes the ValkeyConfig, or writes rubbish into the TLS Secret. */
    BREAK_INPUT,
    /** Names an image that does not exist. */
    WRONG_IMAGE,
    PAUSE,
    SWITCH_EXPORTER,
    SWITCH_AUTOSCALING,
    ADD_MODULE,
    /** Adds {@code spec.backup}, and asks for the first backup at once. */
    ADD_BACKUPS,
    /** Names another ValkeyConfig, which needs new pods. */
    CHANGE_CONFIG_REF,
    /** Replaces an earlier release of the operator with today's. Only the first day of a week has it, for all clusters. */
    UPGRADE_OPERATOR;

    boolean suits(Shape shape) {
        boolean hasSubject = switch (this) {
            case UPGRADE_VALKEY -> shape.has(Feature.VALKEY_8);
            case CHANGE_ZONES -> shape.has(Feature.ZONES);
            case ADD_MODULE -> !shape.has(Feature.MODULES);
            case ADD_BACKUPS -> !shape.has(Feature.BACKUPS);
            case CHANGE_USERS -> shape.has(Feature.USERS);
            case RENEW_CERTIFICATE -> shape.has(Feature.TLS);
            case CHANGE_STORAGE, RECREATE -> shape.has(Feature.VOLUMES);
            case TAKE_BACKUP, RESTORE, RESTORE_IN_PLACE -> shape.has(Feature.BACKUPS);
            default -> true;
        };
        return hasSubject && after(shape).isAllowed();
    }

    Shape after(Shape shape) {
        Shape next = switch (this) {
            case ADD_SHARD -> shape.plus(1, 0);
            case REMOVE_SHARD -> shape.plus(-1, 0);
            case ADD_REPLICA -> shape.plus(0, 1);
            case REMOVE_REPLICA -> shape.plus(0, -1);
            case UPGRADE_VALKEY -> shape.with(Feature.VALKEY_8, false);
            case SWITCH_OUTSIDE -> shape.switching(Feature.OUTSIDE);
            case SWITCH_VOLUMES -> shape.switching(Feature.VOLUMES);
            case SWITCH_EXPORTER -> shape.switching(Feature.EXPORTER);
            case SWITCH_AUTOSCALING -> shape.switching(Feature.AUTOSCALING);
            case ADD_MODULE -> shape.with(Feature.MODULES, true);
            case ADD_BACKUPS -> shape.with(Feature.BACKUPS, true);
            case CHANGE_STORAGE -> shape.switching(Feature.FSYNC_ALWAYS);
            default -> shape;
        };
        return next.noting(this);
    }

    /** True if the data is copied anew, or another ValkeyCluster has it afterwards. The application stops meanwhile. */
    boolean movesData() {
        return this == RESTORE || this == RESTORE_IN_PLACE || this == IMPORT || this == RECREATE;
    }

    /** True for the changes of the set-up, which not all seeds draw. See {@link Week}. */
    boolean changesSetUp() {
        return switch (this) {
            case SWITCH_EXPORTER, SWITCH_AUTOSCALING, ADD_MODULE, ADD_BACKUPS, CHANGE_CONFIG_REF -> true;
            default -> false;
        };
    }

    boolean asksForBackup() {
        return this == TAKE_BACKUP || this == ADD_BACKUPS;
    }

    /** True if the user takes it back after the fault. */
    boolean isTakenBack() {
        return makesInvalid() || this == WRONG_IMAGE || this == PAUSE;
    }

    boolean makesInvalid() {
        return this == WRONG_EDIT || this == BREAK_INPUT;
    }

    /** Returns how many pods it starts at least, so that a fault can come after any of them. */
    int newPods(Shape before) {
        return switch (this) {
            case ADD_SHARD, ADD_REPLICA -> after(before).pods() - before.pods();
            case ROLL, UPGRADE_VALKEY, CHANGE_ZONES, SWITCH_VOLUMES, RECREATE -> before.pods();
            case SWITCH_EXPORTER, ADD_MODULE, CHANGE_CONFIG_REF -> before.pods();
            case RESTORE, IMPORT -> before.pods() + 1;
            case RESTORE_IN_PLACE -> 3;
            case TAKE_BACKUP, ADD_BACKUPS, WRONG_IMAGE -> 1;
            default -> 0;
        };
    }
}
