package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ObjectNames;
import com.gomomento.valkey.operator.core.objects.Conventions;
import com.gomomento.valkey.operator.core.objects.Metadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name, labels and annotations of a Secret that the operator writes for applications, as in {@code spec.password.secret}.
 *
 * @param name empty for the name that the operator chooses
 * @param metadata as the user wrote it
 */
public record SecretTemplate(Optional<String> name, Metadata metadata) {

    /** No field is set. */
    public static final SecretTemplate NONE = new SecretTemplate(Optional.empty(), Metadata.NONE);

    /** What follows the cluster's name in the names of its internal Secrets. */
    private static final Pattern INTERNAL =
            Pattern.compile("-(internal|internal-rotation|access|generated-password|[a-z]+-mounted)");

    /** Returns a sentence for each value that can't be used. {@code field} is the path of the template in the manifest. */
    public List<String> faults(String field, ClusterKey cluster) {
        List<String> faults = new ArrayList<>();
        name.ifPresent(text ->
                fault(text, cluster).ifPresent(why -> faults.add(field + ".name is " + ObjectNames.quote(text) + why)));
        faults.addAll(Conventions.faults(metadata, field + ".labels", field + ".annotations"));
        return List.copyOf(faults);
    }

    /** Returns a copy without the values that can't be used. */
    public SecretTemplate usable(ClusterKey cluster) {
        return new SecretTemplate(
                name.filter(text -> fault(text, cluster).isEmpty()),
                new Conventions(metadata).usable().common());
    }

    private static Optional<String> fault(String name, ClusterKey cluster) {
        if (!ObjectNames.isSubdomain(name)) {
            return Optional.of(", allowed are up to 253 lower-case letters and digits, with '-' or '.' between them");
        }
        return name.startsWith(cluster.name())
                        && INTERNAL.matcher(name.substring(cluster.name().length()))
                                .matches()
                ? Optional.of(", but the operator needs that name for an internal Secret; choose another name")
                : Optional.empty();
    }
}
