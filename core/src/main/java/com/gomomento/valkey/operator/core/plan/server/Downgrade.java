package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Shards whose primary runs a newer major release than the spec's. An older server can't read what a newer one sends to its
 * replicas. So such a shard keeps its release, also in members that are replaced. The only way back is an empty cluster.
 *
 * <p>A downgrade does no harm in two cases:
 *
 * <ol>
 *   <li>The shard has no primary of the newer release yet.
 *   <li>Both releases have the same major version. Their servers write the same format: 11 up to 8.x, 80 since 9.0 ({@code
 *       RDB_VERSION} in the engine's {@code rdb.h}).
 * </ol>
 */
final class Downgrade {

    private Downgrade() {}

    /** Returns what these shards keep: their image and version, with the resources and directives of the spec. */
    static SortedMap<ShardId, ServerSpec> refused(ClusterSpec spec, Collection<Member> members) {
        SortedMap<ShardId, ServerSpec> kept = new TreeMap<>();
        String target = spec.server().version().toString();
        for (Member member : members) {
            // Nearly all servers run exactly the spec's version and need no closer look.
            boolean asWished = member.answer()
                    .filter(said -> said.version().equals(target))
                    .isPresent();
            Optional<ServerVersion> runs = asWished || !member.ownsSlots() ? Optional.empty() : member.version();
            if (runs.isPresent() && !Guards.canRead(spec.server().version(), runs.get())) {
                String image = members.stream()
                        .filter(other -> other.version().equals(runs))
                        .flatMap(other -> other.pod().map(PodView::image).stream())
                        .filter(name -> !name.isEmpty())
                        .findFirst()
                        .orElse(spec.server().image());
                kept.put(
                        member.shard(),
                        new ServerSpec(
                                        image,
                                        runs.get(),
                                        spec.server().resources(),
                                        spec.server().directives())
                                .withExporter(spec.server().exporter()));
            }
        }
        return kept;
    }
}
