package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.MoverResources;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.model.AclUser;
import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.External;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.core.model.Tls;
import com.gomomento.valkey.operator.core.objects.Metadata;
import com.gomomento.valkey.operator.core.observe.ViewDetails;
import com.gomomento.valkey.operator.core.plan.server.WriteConditions;
import com.gomomento.valkey.operator.core.volume.Storage;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The spec in force, by the names that its fields have in a ValkeyCluster. Rules read no other spec. While the written one is Invalid,
 * this is the last valid one. A new field of {@code spec} that a rule needs gets a method here.
 */
public final class Spec {

    private final ClusterSpec resolved;
    private final ClusterDeclaration declared;

    Spec(ClusterSpec resolved, ClusterDeclaration declared) {
        this.resolved = resolved;
        this.declared = declared;
    }

    /** Returns the fields from which a server is made, in the form that {@code ServerConfig} takes. */
    public ClusterSpec resolved() {
        return resolved;
    }

    public int shards() {
        return resolved.shards();
    }

    public int replicasPerShard() {
        return resolved.replicasPerShard();
    }

    /** Returns the number of pods in a shard: the primary and its replicas. */
    public int membersPerShard() {
        return resolved.membersPerShard();
    }

    /** Returns the number of pods in all shards. */
    public int members() {
        return resolved.members();
    }

    /** Returns the image, resources and directives that {@code configRef} leads to. */
    public ServerSpec server() {
        return resolved.server();
    }

    public List<String> imagePullSecrets() {
        return declared.podOptions().imagePullSecrets();
    }

    public Placement placement() {
        return resolved.placement();
    }

    public List<AclUser> acl() {
        return resolved.acl();
    }

    public Optional<Tls> tls() {
        return resolved.endpoint().tls();
    }

    public ClusterMode mode() {
        return resolved.reach().mode();
    }

    public boolean isStandalone() {
        return mode() == ClusterMode.STANDALONE;
    }

    /** Returns the options of one of a standalone cluster's Services. */
    public ServiceOptions service(ServiceName name) {
        return name == ServiceName.REPLICAS
                ? resolved.reach().replicasService()
                : resolved.reach().service();
    }

    public Optional<External> external() {
        return resolved.reach().external();
    }

    /** Returns the field if it is written. {@link StableAddresses#areWanted} says what holds. */
    Optional<Addresses> addresses() {
        return declared.addresses();
    }

    public Optional<Storage> storage() {
        return declared.storage();
    }

    public Optional<BackupSpec> backup() {
        return declared.backup();
    }

    public Optional<Bootstrap> bootstrap() {
        return declared.bootstrap();
    }

    /** True with {@code spec.backup.continuous}. */
    public boolean keepsJournal() {
        return backup().filter(BackupSpec::continuous).isPresent();
    }

    /** Returns {@code spec.failover}, with the longer default of a cluster with volumes. */
    public FailoverPolicy failover() {
        return declared.effectiveFailover();
    }

    public MoverResources moverResources() {
        return declared.moverResources();
    }

    public SortedMap<String, String> podLabels() {
        return declared.podOptions().labels();
    }

    public SortedMap<String, String> podAnnotations() {
        return resolved.podAnnotations();
    }

    /** Returns {@code commonLabels} and {@code commonAnnotations}, without those that Kubernetes would refuse. */
    public Metadata commonMetadata() {
        return declared.conventions().usable().common();
    }

    /** Returns the labels and annotations of the Secret with this user's login. */
    public Metadata bindingMetadata(String username) {
        return Password.bindingMetadata(declared, username);
    }

    /** Returns the name of the Secret from which applications read now; empty if there is none. */
    public Optional<String> bindingAmong(ViewDetails objects) {
        return objects.bindingName(declared);
    }

    /** False if {@code disruptionBudget} is {@code None}. */
    public boolean hasManagedBudget() {
        return declared.managedBudget();
    }

    /** Returns what the user asks for. {@link Hibernation#holds} says whether the pods end now. */
    public boolean hibernate() {
        return declared.hibernate() && storage().isPresent();
    }

    public boolean paused() {
        return declared.paused();
    }

    public WriteConditions writeConditions() {
        return new WriteConditions(resolved);
    }
}
