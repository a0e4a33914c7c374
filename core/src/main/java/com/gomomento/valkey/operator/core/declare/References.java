package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.Check;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds the objects that a ValkeyCluster refers to, directly or through its ValkeyConfig and that ValkeyConfig's bases. */
public final class References {

    /** Each Secret is read by itself, and again before every change of users. */
    static final int MOST_SECRETS = 300;

    private static final List<String> TLS_KEYS = List.of("tls.crt", "tls.key");

    private static final int LONGEST_NAME = 253;

    /** A DNS subdomain, the form that Kubernetes demands for names of these kinds. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9.-]*[a-z0-9])?");

    private References() {}

    /** The kinds of objects that a cluster can refer to. */
    public enum Kind {
        /** A ValkeyConfig. */
        CONFIG,
        /** A ValkeyImage. */
        IMAGE,
        /** A ValkeyRole. */
        ROLE
    }

    /** The kind and name of an object that a cluster refers to. */
    public record Reference(Kind kind, String name) {
        /** Refuses a blank name. */
        public Reference {
            Check.notBlank("name", name);
        }
    }

    /**
     * Returns the references to objects that the catalog lacks. A catalog built from watches may lag. So look for these
     * objects before you tell the user that they are missing.
     *
     * <p>A missing ValkeyConfig hides its own references. Call this again once the ValkeyConfig is found.
     */
    public static SequencedSet<Reference> missing(ClusterDeclaration cluster, Catalog catalog) {
        SequencedSet<Reference> missing = of(cluster, catalog);
        missing.removeIf(reference -> switch (reference.kind()) {
            case CONFIG -> catalog.configs().containsKey(reference.name());
            case IMAGE -> catalog.images().containsKey(reference.name());
            case ROLE -> catalog.roles().containsKey(reference.name());
        });
        return missing;
    }

    /**
     * Returns every object that the cluster refers to. A change of any of them may change the cluster's spec. The
     * references of a missing ValkeyConfig are unknown and left out.
     */
    public static SequencedSet<Reference> of(ClusterDeclaration cluster, Catalog catalog) {
        SequencedSet<Reference> references = new LinkedHashSet<>();
        List<UserDeclaration> users = new ArrayList<>(cluster.acl());
        boolean inherits = true;
        Optional<String> next = Optional.of(cluster.configRef()).filter(References::canExist);
        while (next.isPresent() && references.add(new Reference(Kind.CONFIG, next.get()))) {
            Optional<Catalog.Config> config = config(catalog, next.get());
            config.flatMap(Catalog.Config::imageRef)
                    .filter(References::canExist)
                    .ifPresent(image -> references.add(new Reference(Kind.IMAGE, image)));
            Optional<List<UserDeclaration>> shared = config.flatMap(Catalog.Config::acl);
            if (inherits && shared.isPresent()) {
                users.addAll(shared.get());
                inherits = false;
            }
            next = config.flatMap(Catalog.Config::baseRef).filter(References::canExist);
        }
        users.stream()
                .flatMap(user -> user.permissions().stream())
                .map(UserDeclaration.Permission::roleRef)
                .filter(References::canExist)
                .forEach(role -> references.add(new Reference(Kind.ROLE, role)));
        return references;
    }

    /** Returns the names of the cluster's ValkeyConfig and of its bases, nearest first. */
    public static List<String> configs(ClusterDeclaration cluster, Catalog catalog) {
        return of(cluster, catalog).stream()
                .filter(reference -> reference.kind() == Kind.CONFIG)
                .map(Reference::name)
                .toList();
    }

    /**
     * Returns the names of the Secrets in its own namespace that the cluster refers to: for TLS, and with passwords. If these are more
     * than are allowed, it stops at the first that is too many.
     */
    public static Set<String> secrets(ClusterDeclaration cluster, Catalog catalog) {
        return new TreeSet<>(secretKeys(cluster, catalog).keySet());
    }

    /** Returns the keys that the cluster needs of each of its {@link #secrets}. The TLS Secret comes first. */
    public static SequencedMap<String, SortedSet<String>> secretKeys(ClusterDeclaration cluster, Catalog catalog) {
        SequencedMap<String, SortedSet<String>> keys = new LinkedHashMap<>();
        cluster.tlsSecret().filter(References::canExist).ifPresent(name -> keys.put(name, new TreeSet<>(TLS_KEYS)));
        authorities(cluster)
                .filter(source -> source.kind() == CaSource.Kind.SECRET)
                .ifPresent(source -> keys.computeIfAbsent(source.name(), _ -> new TreeSet<>())
                        .add(source.key()));
        DeclaredUsers.of(cluster, catalog).stream()
                .flatMap(user -> user.passwordSecretRefs().stream())
                .filter(password -> canExist(password.name()))
                .takeWhile(_ -> keys.size() <= MOST_SECRETS)
                .forEach(password -> keys.computeIfAbsent(password.name(), _ -> new TreeSet<>())
                        .add(password.key()));
        ConfigChain.follow(cluster.configRef(), catalog, new Problems())
                .flatMap(ConfigChain::exporter)
                .flatMap(exporter -> exporter.value().login())
                .filter(login -> canExist(login.secret()))
                .ifPresent(login -> keys.computeIfAbsent(login.secret(), _ -> new TreeSet<>())
                        .add(login.key()));
        return keys;
    }

    /** Returns the object that has the CAs of a cluster with TLS. Unless the cluster names another, that is its TLS Secret. */
    public static Optional<CaSource> authorities(ClusterDeclaration cluster) {
        return cluster.tlsSecret()
                .map(secret -> cluster.caSource().orElse(new CaSource(CaSource.Kind.SECRET, secret, "ca.crt")))
                .filter(source -> canExist(source.name()));
    }

    /** Returns the names of the cluster's ValkeyRoles that have an ACL rule such as {@code +get} or {@code -@admin}. */
    public static List<String> rolesWith(String rule, ClusterDeclaration cluster, Catalog catalog) {
        return of(cluster, catalog).stream()
                .filter(reference -> reference.kind() == Kind.ROLE)
                .map(Reference::name)
                .filter(name -> catalog.roles().get(name) instanceof Catalog.Usable<Catalog.AccessRole>(var role)
                        && AccessRules.tokens(role).contains(rule))
                .toList();
    }

    /**
     * Returns true if Kubernetes allows an object of this name. Other names are skipped here, for instance one with a
     * pasted line break, because a request for them would fail. {@link SpecResolver} reports them as missing.
     */
    private static boolean canExist(String name) {
        return name.length() <= LONGEST_NAME && NAME.matcher(name).matches();
    }

    static Optional<Catalog.Config> config(Catalog catalog, String name) {
        Catalog.Entry<Catalog.Config> entry = catalog.configs().get(name);
        return entry instanceof Catalog.Usable<Catalog.Config>(Catalog.Config config)
                ? Optional.of(config)
                : Optional.empty();
    }
}
