package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.Tls;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Writes the task that a mover reads, and collects the volumes that the task names. Users' Secrets are mounted as optional. A pod that
 * waits for a Secret says nothing in its status, while a mover says which key it lacks.
 */
final class MoverFiles {
    static final String DIR = "/etc/mover/";

    private final ClusterDeclaration owner;
    private final List<Volume> volumes = new ArrayList<>();
    private final List<VolumeMount> mounts = new ArrayList<>();
    private final Map<String, Object> json = new TreeMap<>();

    MoverFiles(ClusterDeclaration owner, MoverTask task) {
        this.owner = owner;
        json.put("action", task.job().action().name().toLowerCase(Locale.ROOT));
        json.put("resultFile", "/dev/termination-log");
        task.servers()
                .ifPresent(servers ->
                        json.put("cluster", cluster(servers, task.job().user())));
        switch (task.job()) {
            case MoverTask.Take take -> ofTake(take);
            case MoverTask.Delete(Store store, Backup backup) -> ofBackup(store, backup);
            case MoverTask.Restore restore -> ofRestore(restore);
            case MoverTask.Import(Bootstrap.Source source) -> ofImport(source);
            case MoverTask.Journal journal -> ofJournal(journal);
        }
    }

    String task() {
        return Json.text(json);
    }

    List<Volume> volumes() {
        return volumes;
    }

    List<VolumeMount> mounts() {
        return mounts;
    }

    /** Adds a volume, and returns its folder. */
    String mount(VolumeBuilder volume, boolean readOnly) {
        volumes.add(volume.build());
        String name = volume.getName();
        String path = name.equals("tmp") ? "/tmp" : DIR + name;
        mounts.add(PodParts.writable(name, path).edit().withReadOnly(readOnly).build());
        return path;
    }

    /** Mounts only the keys that the mover needs. */
    private String secret(String volume, String name, boolean optional, String... keys) {
        SecretVolumeSource source =
                PodParts.secret(name, keys).withOptional(optional).build();
        return mount(PodParts.volume(volume).withSecret(source), true);
    }

    private void addCredentials(Map<String, Object> fields, String volume, String name, String... keys) {
        fields.put("credentialsSecret", name);
        fields.put("credentialsDir", secret(volume, name, true, keys));
    }

    private void ofTake(MoverTask.Take take) {
        ofBackup(take.store(), take.backup());
        json.put("provenance", new TreeMap<>(take.provenance().fields()));
        json.put("mayWrite", take.mayWrite());
    }

    private void ofJournal(MoverTask.Journal journal) {
        json.put("store", store(journal.store(), false));
        json.put("provenance", new TreeMap<>(journal.provenance().fields()));
        json.put("mayWrite", journal.mayWrite());
        json.put(
                "closedSlots",
                journal.closed().isEmpty() ? "" : journal.closed().toString());
        json.put("keepFromFile", DIR + "task/" + MoverPod.KEEP_FROM_FILE);
        journal.lastEmptied().ifPresent(time -> json.put("lastEmptied", time.toString()));
    }

    private void ofBackup(Store store, Backup backup) {
        json.put("store", store(store, false));
        json.put("backup", Map.of("name", backup.name(), "id", backup.uid()));
    }

    private void ofRestore(MoverTask.Restore restore) {
        json.put("store", store(restore.store(), true));
        if (restore.name().isPresent()) {
            Map<String, Object> backup =
                    new TreeMap<>(Map.of("name", restore.name().get()));
            restore.id().ifPresent(id -> backup.put("id", id));
            json.put("backup", backup);
        } else {
            json.put("files", restore.files());
        }
        if (restore.extent() == MoverTask.Extent.FOLLOW) {
            json.put("cutOverFile", DIR + "task/" + MoverPod.CUT_OVER_FILE);
            json.put("formedAt", owner.formedAt().orElseThrow().toString());
        }
        if (restore.checked()) {
            json.put("checked", true);
        }
        if (!restore.slots().isEmpty()) {
            json.put("slots", restore.slots().toString());
        }
    }

    private void ofImport(Bootstrap.Source source) {
        Map<String, Object> fields = new TreeMap<>();
        fields.put("address", source.address());
        fields.put("pauseSeconds", source.pauseSeconds());
        fields.put("cutOverFile", DIR + "task/" + MoverPod.CUT_OVER_FILE);
        source.method().ifPresent(method -> fields.put("method", method));
        source.credentialsSecret()
                .ifPresent(name -> addCredentials(fields, "source", name, "username", source.passwordKey()));
        if (!source.passwordKey().equals(SecretText.PASSWORD_KEY)) {
            fields.put("passwordKey", source.passwordKey());
        }
        if (source.tls()) {
            Map<String, Object> tls = new TreeMap<>(authority(source.caSecret()));
            source.serverName().ifPresent(name -> tls.put("serverName", name));
            source.certificateSecret().ifPresent(name -> {
                tls.put("certificateSecret", name);
                tls.putAll(certificate(secret("certificate", name, true, "tls.crt", "tls.key")));
            });
            fields.put("tls", tls);
        }
        json.put("source", fields);
    }

    private Map<String, Object> authority(Optional<String> secret) {
        return secret.map(name -> Map.<String, Object>of(
                        "caSecret", name, "caFile", secret("authority", name, true, "ca.crt") + "/ca.crt"))
                .orElse(Map.of());
    }

    private static Map<String, Object> certificate(String folder) {
        return Map.of("certFile", folder + "/tls.crt", "keyFile", folder + "/tls.key");
    }

    private Map<String, Object> store(Store store, boolean readOnly) {
        return switch (store.place()) {
            case Store.Volume(String claim) -> {
                String path = mount(PodParts.volume("store").withNewPersistentVolumeClaim(claim, null), readOnly);
                yield Map.of("volume", Map.of("claimName", claim, "path", path));
            }
            case Store.S3 s3 -> {
                Map<String, Object> fields = new TreeMap<>(authority(s3.caSecret()));
                fields.putAll(Map.of("bucket", s3.bucket(), "prefix", s3.prefix()));
                s3.pathStyle().ifPresent(style -> fields.put("pathStyle", style));
                s3.endpoint().ifPresent(endpoint -> fields.put("endpoint", endpoint));
                s3.region().ifPresent(region -> fields.put("region", region));
                s3.encryption().ifPresent(encryption -> {
                    fields.put("encryption", encryption.algorithm());
                    encryption.kmsKeyId().ifPresent(key -> fields.put("kmsKeyId", key));
                });
                s3.credentialsSecret()
                        .ifPresent(name -> addCredentials(
                                fields,
                                "store",
                                name,
                                "AWS_ACCESS_KEY_ID",
                                "AWS_SECRET_ACCESS_KEY",
                                "AWS_SESSION_TOKEN"));
                yield Map.of("s3", fields);
            }
        };
    }

    private Map<String, Object> cluster(MoverTask.Servers servers, MoverUser user) {
        ClusterKey key = owner.key();
        Map<String, Object> fields = new TreeMap<>(Map.of(
                "namespace", key.namespace(),
                "name", key.name(),
                "mode", owner.reach().mode().word(),
                "username", user.username(),
                "passwordFile",
                        secret("login", Names.moverLogin(key, user).name(), false, SecretText.PASSWORD_KEY) + "/"
                                + SecretText.PASSWORD_KEY,
                "shards", servers.shards().stream().map(MoverFiles::shard).toList()));
        if (owner.tlsSecret().isPresent()) {
            String name = Names.certificates(key).name();
            // The servers' key leaves their pods only if they let no client in without a certificate.
            boolean mutual = owner.tls().clientAuth() == Tls.ClientAuth.REQUIRED;
            String folder = mutual
                    ? secret("tls", name, false, "trusted.crt", "tls.crt", "tls.key")
                    : secret("tls", name, false, "trusted.crt");
            Map<String, Object> tls = new TreeMap<>(mutual ? certificate(folder) : Map.of());
            tls.putAll(Map.of("serverName", owner.host(), "caFile", folder + "/trusted.crt"));
            fields.put("tls", tls);
        }
        return fields;
    }

    private static Map<String, Object> shard(MoverTask.Shard shard) {
        return Map.of(
                "index", shard.id().index(),
                "primary", node(shard.primary()),
                "replicas", shard.replicas().stream().map(MoverFiles::node).toList(),
                "source", shard.source().value());
    }

    private static Map<String, Object> node(MoverTask.Node node) {
        return Map.of(
                "pod",
                node.name().value(),
                "ip",
                node.ip(),
                "port",
                ServerConfig.CLIENT_PORT,
                "id",
                node.id().value(),
                "memoryLimitBytes",
                node.memoryLimitBytes(),
                "hasVolume",
                node.hasVolume());
    }
}
